package io.peerlink.statemachine.trim;

import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.Trim;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Visits the conversations in key order, and adds their due rows to one plan. */
final class HistoryScan {
    /** Sorts after every conversation id, because UTF-8 never uses this byte. */
    private static final byte[] END = {(byte) 0xff};

    private final Rows rows;
    private final MessageRetention retention;
    private final long nowMs;
    private final long clockMs;
    private final PlanBudget budget;
    private final Trim.Builder trim;
    private Optional<String> resumeAt = Optional.empty();

    HistoryScan(Rows rows, MessageRetention retention, long nowMs, long clockMs, PlanBudget budget, Trim.Builder trim) {
        this.rows = rows;
        this.retention = retention;
        this.nowMs = Math.min(nowMs, clockMs);
        this.clockMs = clockMs;
        this.budget = budget;
        this.trim = trim;
    }

    /** Returns the conversation at which the next plan must start, or empty after the last one. */
    Optional<String> scan(byte[] from) {
        rows.scan(Tables.CONVERSATIONS, from, END, row -> {
            String conversation = KeyCodec.nameAt(row.key(), 0);
            if (budget.isExhausted() || !visit(conversation, row.value())) {
                resumeAt = Optional.of(conversation);
            }
            return resumeAt.isEmpty();
        });
        return resumeAt;
    }

    /** Like {@link #scan}, for the groups and queues with a short retention. */
    Optional<String> scanShort(byte[] from) {
        for (Optional<String> next = nextShort(from); next.isPresent(); next = nextShort(KeyCodec.prefix(next.get()))) {
            String name = next.get();
            ConversationRecord record =
                    needsShortPass(retentionOf(name)) ? rows.get(Tables.CONVERSATIONS, KeyCodec.name(name)) : null;
            if (budget.isExhausted() || (record != null && !visit(name, record))) {
                return next;
            }
            budget.chargeReads(2);
        }
        return Optional.empty();
    }

    private Optional<String> nextShort(byte[] from) {
        List<Table<?>> tables = needsShortPass(retention.jobsMs())
                ? List.of(Tables.SHORT_RETENTIONS, Tables.QUEUES)
                : List.of(Tables.SHORT_RETENTIONS);
        return tables.stream()
                .flatMap(table -> Stream.ofNullable(rows.ceiling(table, from, END)))
                .map(row -> KeyCodec.nameAt(row.key(), 0))
                .min(Comparator.naturalOrder());
    }

    private boolean needsShortPass(long retentionMs) {
        return MessageRetention.isShort(retentionMs) && retentionMs < retention.historyMs();
    }

    private long retentionOf(String conversation) {
        byte[] key = KeyCodec.name(conversation);
        GroupRecord group = Conversations.isDirect(conversation) ? null : rows.get(Tables.GROUPS, key);
        if (group == null) {
            return retention.historyMs();
        }
        boolean isQueue = rows.get(Tables.QUEUES, key) != null;
        return isQueue ? retention.ofQueue(group.getRetentionMs()) : retention.ofGroup(group.getRetentionMs());
    }

    /** Returns false if the conversation needs another plan in this pass. */
    private boolean visit(String conversation, ConversationRecord record) {
        FloorRecord stored = rows.get(Tables.FLOORS, KeyCodec.name(conversation));
        FloorRecord before = stored == null ? Floors.initial(record) : stored;
        FloorRecord.Builder floor = before.toBuilder();
        ConversationTrim.Builder changes = ConversationTrim.newBuilder();
        long last = record.getLastSequence();
        long cutoffMs = nowMs - retentionOf(conversation);
        RunSelection.Times times = new RunSelection.Times(cutoffMs, clockMs);
        Predicate<StoredRun> mayGo = run -> true;
        if (retention.repliesMs() < retention.historyMs() && Conversations.isDirect(conversation)) {
            JobReplies replies = new JobReplies(rows, conversation, budget);
            times = new RunSelection.Times(nowMs - retention.repliesMs(), clockMs);
            mayGo = run -> run.sentAtMs() <= cutoffMs || replies.fill(run);
        }
        boolean finished = new StatePruning(rows, conversation, floor, budget).select(last, changes)
                && new RunSelection(rows, conversation, floor, times, mayGo, budget).select(last, changes);
        budget.chargeReads(1);

        // A conversation gets no row until it has an old message, so a young cluster logs no Trim.
        FloorRecord after = floor.build();
        if (!before.equals(stored == null ? floor.clearUncheckedSinceMs().build() : after)
                || changes.getRunsCount() + changes.getPeersCount() > 0) {
            trim.addConversations(changes.setConversation(conversation).setFloor(after));
            budget.chargeKeys(1);
        }
        return finished;
    }
}
