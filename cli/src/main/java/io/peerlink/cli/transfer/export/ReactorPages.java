package io.peerlink.cli.transfer.export;

import io.peerlink.client.BackEnd;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.MessageId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Finds who reacted to the messages of an export. It can read ahead, so that one request serves many messages. One thread at a time. */
final class ReactorPages {
    private static final int PAGE = 1_000;

    private final BackEnd backEnd;
    /** The entries that follow {@link #last} in its group. */
    private final Deque<BackEnd.Reactor> ahead = new ArrayDeque<>();

    private String group = "";
    private long last;

    ReactorPages(BackEnd backEnd) {
        this.backEnd = backEnd;
    }

    /**
     * Returns the entries of a message that has reactions, by name.
     *
     * @param inOrder whether the caller reads the group's history from one message to the next
     */
    List<BackEnd.Reactor> of(HistoryMessage message, boolean inOrder) {
        MessageId id = message.id();
        long expected = message.reactions().stream()
                .mapToLong(reaction -> reaction.count())
                .sum();
        if (!inOrder || !id.conversation().equals(group) || id.sequence() <= last) {
            ahead.clear();
        }
        group = id.conversation();
        last = id.sequence();
        List<BackEnd.Reactor> found = take();
        // The earlier page ended within this message, or the reactions have changed since.
        if (found.stream().mapToLong(reactor -> reactor.keys().size()).sum() != expected) {
            found = read(inOrder ? PAGE : (int) Math.min(PAGE, expected + 1));
        }
        return found;
    }

    private List<BackEnd.Reactor> read(int limit) {
        List<BackEnd.Reactor> found = new ArrayList<>();
        for (boolean more = true; more; ) {
            String after = found.isEmpty() ? "" : found.getLast().peer();
            List<BackEnd.Reactor> page =
                    backEnd.reactors(group, last, after, limit).join();
            ahead.clear();
            ahead.addAll(page);
            found.addAll(take());
            more = page.size() == limit && ahead.isEmpty();
        }
        return found;
    }

    private List<BackEnd.Reactor> take() {
        List<BackEnd.Reactor> found = new ArrayList<>();
        while (!ahead.isEmpty() && ahead.element().sequence() <= last) {
            BackEnd.Reactor next = ahead.remove();
            if (next.sequence() == last) {
                found.add(next);
            }
        }
        return found;
    }
}
