package io.peerlink.statemachine;

import java.util.List;

/** What a router needs to push the messages of channels, under the rules of {@link StateView}. */
public interface ChannelView {
    /** Returns true if the name belongs to a channel that is not deleted. */
    boolean exists(String channel);

    /** Returns true if the channel {@link #exists}, and the peer is a member. */
    boolean hasMember(String channel, String peer);

    long lastSequence(String channel);

    /**
     * Returns the stored messages from {@code first} on. The caller must check who may read them.
     *
     * @param bytesMax the page ends with the message that reaches this size
     */
    Page read(String channel, long first, long last, long bytesMax);

    /** @param upToSequence the last sequence that the page covers */
    record Page(List<StateView.MessagesView> messages, long upToSequence) {}
}
