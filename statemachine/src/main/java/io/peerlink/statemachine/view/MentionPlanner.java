package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.WebhookView.NotifyStep;
import io.peerlink.statemachine.state.ChannelMentions;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.ThreadId;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Finds the next channel to report for one peer. It is that of the oldest unread mention that has not been reported, or as the criteria
 * say, that of such a reply or message. The report also covers the channel's younger ones. An instance serves one call.
 */
final class MentionPlanner {
    private static final int MESSAGES_MAX = 200;
    /** The replies come from this many of a channel's unread threads, newest root first. */
    private static final int THREADS_MAX = 200;

    private final Rows rows;
    private final MessageReader messages;
    private final Criteria criteria;
    private final String peer;
    private final SortedMap<String, Long> reported = new TreeMap<>();
    private final SortedMap<String, Long> subscribedAfter = new TreeMap<>();

    /** A channel's next mentions and replies that were not reported, and the time of the first. */
    private record Pending(String channel, UnreadReplies replies, List<Long> sequences, long sentAtMs) {}

    MentionPlanner(Rows rows, MessageReader messages, Criteria criteria, String peer) {
        this.rows = rows;
        this.messages = messages;
        this.criteria = criteria;
        this.peer = peer;
    }

    NotifyStep plan(long nowMs) {
        SortedMap<String, Long> lastSequences = ChannelMentions.of(rows, peer);
        for (String channel : criteria.threads() ? UnreadReplies.conversations(rows, peer) : List.<String>of()) {
            if (Groups.isChannel(rows, channel)) {
                lastSequences.put(channel, lastSequence(channel));
            }
        }
        for (ContactRecord.Channel channel : criteria.channels()) {
            subscribedAfter.put(channel.getName(), channel.getAfterSequence());
            lastSequences.put(channel.getName(), lastSequence(channel.getName()));
        }
        if (lastSequences.isEmpty()) {
            return new NotifyStep.Idle();
        }
        NotifiedRecord before = criteria.position();
        before.getChannelsList().stream()
                .filter(channel -> lastSequences.containsKey(channel.getConversation()))
                .forEach(channel -> reported.put(channel.getConversation(), channel.getUpToSequence()));
        return lastSequences.entrySet().stream()
                .flatMap(last -> pending(last.getKey(), last.getValue()).stream())
                .min(Comparator.comparingLong(Pending::sentAtMs))
                .map(oldest -> step(oldest, before, nowMs))
                .orElseGet(NotifyStep.Idle::new);
    }

    private long lastSequence(String channel) {
        ConversationRecord record = rows.get(Tables.CONVERSATIONS, KeyCodec.name(channel));
        return record == null ? 0 : record.getLastSequence();
    }

    private Optional<Pending> pending(String channel, long last) {
        long after = reported.getOrDefault(channel, 0L);
        if (after >= last || criteria.held().contains(channel)) {
            return Optional.empty();
        }
        UnreadReplies replies = new UnreadReplies(rows, messages, channel, peer);
        Interval range = new Interval(Math.max(after, replies.readUpTo()) + 1, last)
                .clip(Floors.of(rows, channel, 1), Interval.OPEN);
        TreeSet<Long> sequences = new TreeSet<>(LabelIndex.find(rows, channel, peer, range, MESSAGES_MAX));
        if (criteria.threads() && !range.isEmpty()) {
            byte[] prefix = KeyCodec.prefix(peer, channel);
            for (var row : rows.page(Tables.UNREAD_THREADS, prefix, KeyCodec.endOf(prefix), THREADS_MAX)) {
                ThreadId thread = ThreadId.of(Tables.UNREAD_THREADS, row.key());
                // Most threads have no new reply, and need no read of their followers.
                if (thread.lastReply(rows) >= range.first()) {
                    long mark = replies.markOf(thread.root()).orElseThrow();
                    sequences.addAll(thread.replies(rows, range.clip(mark + 1, Interval.OPEN), MESSAGES_MAX));
                }
            }
        }
        Long subscribed = subscribedAfter.get(channel);
        if (subscribed != null && !range.isEmpty()) {
            long first = Math.max(range.first(), Math.max(subscribed, Marks.READ.watermark(rows, channel, peer)) + 1);
            LongStream.rangeClosed(first, last)
                    .limit(MESSAGES_MAX)
                    .filter(sequence -> messages.find(channel, sequence) != null)
                    .forEach(sequences::add);
        }
        return sequences.isEmpty()
                ? Optional.empty()
                : Optional.of(new Pending(
                        channel,
                        replies,
                        sequences.stream().limit(MESSAGES_MAX).toList(),
                        sentAtMs(channel, sequences.first())));
    }

    private NotifyStep step(Pending oldest, NotifiedRecord before, long nowMs) {
        String channel = oldest.channel();
        boolean isBacklog = oldest.sentAtMs() < criteria.sinceMs();
        if (!isBacklog && oldest.sentAtMs() + criteria.afterMs() > nowMs) {
            return new NotifyStep.Wait(oldest.sentAtMs() + criteria.afterMs());
        }
        List<Long> found = oldest.sequences().stream()
                .takeWhile(sequence -> !isBacklog || sentAtMs(channel, sequence) < criteria.sinceMs())
                .toList();
        Interest interest = isBacklog ? Interest.NOTHING : Interest.of(rows, peer, channel, nowMs);
        long readMark = Marks.READ.watermark(rows, channel, peer);
        Predicate<Long> isMention = sequence -> oldest.replies().mentionsPeer(find(channel, sequence), sequence);
        Predicate<Long> isWanted = sequence -> interest != Interest.NOTHING
                && oldest.replies().counts(find(channel, sequence), sequence)
                && oldest.replies().awaitsPost(find(channel, sequence), sequence, readMark, criteria.threads())
                && (isMention.test(sequence) || (interest == Interest.EVERYTHING && isFollowed(oldest, sequence)));
        // The first wanted message may be due later than those in front of it.
        List<Long> passed = isWanted.test(found.get(0))
                ? found
                : found.stream().takeWhile(isWanted.negate()).toList();
        List<Long> wanted = passed.stream().filter(isWanted).toList();
        reported.put(channel, passed.getLast());
        NotifiedRecord.Builder position = before.toBuilder().clearChannels();
        reported.forEach((name, sequence) ->
                position.addChannelsBuilder().setConversation(name).setUpToSequence(sequence));
        if (wanted.isEmpty()) {
            return new NotifyStep.Report(Optional.empty(), position.build());
        }
        long last = wanted.getLast();
        WebhookView.Unconfirmed post = new WebhookView.Unconfirmed(
                channel,
                wanted.get(0),
                last,
                wanted.size(),
                find(channel, last).sender(last),
                oldest.sentAtMs(),
                wanted.stream().anyMatch(isMention));
        return new NotifyStep.Report(Optional.of(post), position.build());
    }

    /** A subscription covers neither imported messages nor the threads that the peer does not follow. */
    private boolean isFollowed(Pending pending, long sequence) {
        MessageReader.Found found = find(pending.channel(), sequence);
        long root = found.labels(sequence).getThread();
        return root == 0
                ? !found.view(sequence).imported()
                : pending.replies().markOf(root).isPresent();
    }

    private long sentAtMs(String channel, long sequence) {
        return find(channel, sequence).run().sentAtMs();
    }

    private MessageReader.Found find(String channel, long sequence) {
        return Objects.requireNonNull(messages.find(channel, sequence));
    }
}
