package io.peerlink.statemachine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a router needs to push the messages and the changes of channels, under the rules of {@link StateView}. */
public interface ChannelView {
    /** Returns true if the name belongs to a channel that is not deleted. */
    boolean exists(String channel);

    /** Returns true if the channel {@link #exists}, and the peer is a member. */
    boolean hasMember(String channel, String peer);

    /** Returns the channels of which the peer is a member. */
    List<String> channelsOf(String peer);

    long lastSequence(String channel);

    Position position(String channel);

    /** How far a channel has come, as each of its members sees it. */
    record Position(long lastSequence, TimelineView.Revision revision, long trimmedUpTo) {
        public static final Position NONE = new Position(0, new TimelineView.Revision(0, 0, 0), 0);
    }

    /**
     * Returns the first changes after a revision. Returns nothing if the channel has come further than the caller knows, because the caller
     * then cannot tell who may read them.
     *
     * @param reactors the peers that need their own form, because their reactions have changed
     */
    Optional<Changes> changes(
            String channel, TimelineView.Revision since, Known known, Set<String> reactors, long bytesMax);

    record Known(long lastSequence, long revision) {}

    /**
     * @param position the end of these changes
     * @param reload true if the changes are not known
     * @param shared the messages for a member who has not reacted to them
     * @param personal the same messages for the reactors, and for each sender that sees other mentions
     */
    record Changes(
            Position position,
            boolean more,
            boolean reload,
            List<TimelineView.Message> shared,
            Map<String, List<TimelineView.Message>> personal) {}

    /**
     * Returns the stored messages from {@code first} on. The caller must check who may read them.
     *
     * @param bytesMax the page ends with the message that reaches this size
     */
    Page read(String channel, long first, long last, long bytesMax);

    /** @param upToSequence the last sequence that the page covers */
    record Page(List<StateView.MessagesView> messages, long upToSequence) {}
}
