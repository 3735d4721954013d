package io.peerlink.statemachine.apply.application;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Pairs;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Appends imported messages to a managed group. The group has never had a member, so the messages touch no inbox and no delivery state. */
public final class ImportApplier {
    /** A reaction, a retraction and each step of an erasure read or rewrite a whole run, so imported runs stay small. */
    private static final int RUN_MESSAGES_MAX = 100;

    private static final int RUN_BYTES_MAX = 64 * 1_024;
    /** The share of the entry's scan budget that the rows of one sender take. */
    private static final int COST_PER_SENDER = 10;
    /** Before a group's first import, only back ends can be its senders from outside, and a group has far fewer of those. */
    private static final int FORMER_MEMBERS_SCANNED_MAX = 100;

    /** The share of the entry's scan budget that one former reader takes. */
    private static final int COST_PER_READER = 5;

    private final EntryState state;

    public ImportApplier(EntryState state) {
        this.state = state;
    }

    Outcome apply(String backEnd, String issuer, BackEndCommand.ImportMessages command) {
        String name = command.getGroup();
        GroupRecord group = Groups.findOrEmpty(state.transaction(), name);
        if (!manages(issuer, name)) {
            return new Outcome.Refused(Rejection.NOT_MANAGED);
        }
        OpenConversation conversation = state.messages().of(name);
        if (conversation.lastSequence() != command.getAfter()) {
            return new Outcome.Imported(false, conversation.lastSequence());
        }
        Rejection refusal = refusal(backEnd, issuer, group, command);
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        if (command.getMessagesCount() > 0) {
            ImportedLabels labels = new ImportedLabels(state, backEnd, issuer, name);
            List<OpenConversation.Imported> messages = labels.resolve(command);
            state.groups().startImport(name, users(backEnd, command));
            recordSenders(command);
            append(conversation, messages);
            labels.index(command.getAfter(), messages);
            state.feed().messagesChanged(name);
        }
        return new Outcome.Imported(true, conversation.lastSequence());
    }

    private boolean manages(String issuer, String group) {
        return state.nameKind(group) == NameKind.GROUP
                && !issuer.isEmpty()
                && Groups.findOrEmpty(state.transaction(), group).getManagedBy().equals(issuer);
    }

    Outcome restrict(String issuer, BackEndCommand.ImportRestrictions command) {
        String group = command.getGroup();
        if (!manages(issuer, group)) {
            return new Outcome.Refused(Rejection.NOT_MANAGED);
        }
        if (state.scanBudgetLeft() == 0) {
            return new Outcome.Refused(Rejection.RATE_LIMITED);
        }
        state.chargeScan((long) COST_PER_READER * command.getFormerReadersCount());
        state.groups()
                .shareOnlyAfter(
                        group,
                        Math.min(
                                command.getSharedAfter(),
                                state.messages().of(group).lastSequence()));
        for (String user : command.getFormerReadersList()) {
            if (UserApplier.isUser(issuer, state.peers().findActive(user))
                    && state.groups().member(group, user) == null) {
                // The removal keeps a repeat from counting the user twice.
                state.groups().removeFormerReader(group, user);
                state.groups().rememberReader(group, user);
            }
        }
        return new Outcome.Done();
    }

    private @Nullable Rejection refusal(
            String backEnd, String issuer, GroupRecord group, BackEndCommand.ImportMessages command) {
        if (!group.getImporting() && hasHadMember(command.getGroup(), group)) {
            return Rejection.IMPORT_AFTER_MEMBER;
        }
        if (!group.getSharedHistory()) {
            return Rejection.IMPORT_WITHOUT_SHARING;
        }
        if (state.scanBudgetLeft() == 0) {
            return Rejection.RATE_LIMITED;
        }
        if (group.getPair() && !Pairs.hasPlaces(group, users(backEnd, command))) {
            return Rejection.PAIR_FULL;
        }
        long last = command.getAfter();
        for (BackEndCommand.Imported message : command.getMessagesList()) {
            if (message.getSentAtMs() <= 0 || Long.compareUnsigned(message.getThread(), last++) > 0) {
                return Rejection.BAD_REQUEST;
            }
            String sender = message.getSender();
            PeerRecord peer = message.getRetracted()
                    ? state.peers().find(sender)
                    : state.peers().findActive(sender);
            if (peer == null || !(sender.equals(backEnd) || UserApplier.isUser(issuer, peer))) {
                return Rejection.IMPORT_SENDER_UNKNOWN;
            }
        }
        return null;
    }

    private static List<String> users(String backEnd, BackEndCommand.ImportMessages command) {
        return command.getMessagesList().stream()
                .map(BackEndCommand.Imported::getSender)
                .filter(sender -> !sender.equals(backEnd))
                .distinct()
                .toList();
    }

    /** A past membership leaves a tenure. Once that is trimmed with its messages, the row in FORMER_MEMBERS remains. */
    private boolean hasHadMember(String name, GroupRecord group) {
        byte[] prefix = KeyCodec.prefix(name);
        if (group.getMemberCount() > 0
                || state.transaction().ceiling(Tables.TENURES, prefix, KeyCodec.endOf(prefix)) != null) {
            return true;
        }
        if (state.messages().of(name).lastSequence() == 0) {
            return false;
        }
        var former = state.transaction()
                .page(Tables.FORMER_MEMBERS, prefix, KeyCodec.endOf(prefix), FORMER_MEMBERS_SCANNED_MAX);
        return former.size() == FORMER_MEMBERS_SCANNED_MAX
                || former.stream().anyMatch(row -> !row.value().getNeverMember());
    }

    private void recordSenders(BackEndCommand.ImportMessages command) {
        SortedMap<String, Interval> ranges = new TreeMap<>();
        long sequence = command.getAfter();
        for (BackEndCommand.Imported message : command.getMessagesList()) {
            sequence++;
            ranges.merge(
                    message.getSender(),
                    new Interval(sequence, sequence),
                    (before, next) -> new Interval(before.first(), next.last()));
        }
        ranges.forEach(
                (sender, range) -> FormerMembers.addSender(state.transaction(), command.getGroup(), sender, range));
        state.chargeScan((long) COST_PER_SENDER * ranges.size());
    }

    private void append(OpenConversation conversation, List<OpenConversation.Imported> messages) {
        int first = 0;
        int bytes = 0;
        for (int end = 1; end <= messages.size(); end++) {
            bytes += messages.get(end - 1).message().getSerializedSize();
            if (end == messages.size() || end - first == RUN_MESSAGES_MAX || bytes >= RUN_BYTES_MAX) {
                conversation.appendImported(state.transaction(), state.taskQueue(), messages.subList(first, end));
                first = end;
                bytes = 0;
            }
        }
    }
}
