package io.peerlink.statemachine;

import io.peerlink.state.v1.LabelRecord;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thread and the mentions of a message. Immutable.
 *
 * @param thread the sequence of the thread's root; 0 if the message is not a reply
 * @param mentions in ascending order
 * @param dropped the names that {@link #forSender} adds, so that the sender does not learn who blocks it
 */
public record Labels(long thread, List<String> mentions, List<String> dropped) {
    public static final Labels NONE = new Labels(0, List.of());

    public Labels(long thread, List<String> mentions) {
        this(thread, mentions, List.of());
    }

    public static Labels of(@Nullable LabelRecord stored) {
        return stored == null || stored.getSerializedSize() == 0
                ? NONE
                : new Labels(
                        stored.getThread(),
                        List.copyOf(stored.getMentionsList()),
                        List.copyOf(stored.getDroppedMentionsList()));
    }

    /** Returns the labels that the sender sees. */
    public Labels forSender() {
        return dropped.isEmpty()
                ? this
                : new Labels(
                        thread,
                        Stream.concat(mentions.stream(), dropped.stream())
                                .sorted()
                                .toList());
    }
}
