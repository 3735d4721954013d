package io.peerlink.statemachine.view;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Map;
import java.util.TreeMap;

/** Applies a peer's current blocks to stored messages, which may be older than the blocks. An instance serves one call. */
final class Blocks {
    private final Rows rows;
    private final String peer;
    private final boolean isEmpty;
    private final Map<String, Boolean> senders = new TreeMap<>();

    Blocks(Rows rows, String peer) {
        this.rows = rows;
        this.peer = peer;
        this.isEmpty = Peers.findOrEmpty(rows, peer).getBlocked() == 0;
    }

    /** Returns true if the peer blocks nobody, so that the caller need not read any sender. */
    boolean isEmpty() {
        return isEmpty;
    }

    boolean stopMentionsBy(String sender) {
        return !isEmpty
                && senders.computeIfAbsent(sender, _ -> rows.get(Tables.BLOCKS, KeyCodec.names(peer, sender)) != null);
    }

    /** Returns true if the sender could not send to the peer in this conversation now. The back end of a room for two always can. */
    boolean stopMessagesBy(String sender, String conversation) {
        return stopMentionsBy(sender)
                && (Conversations.isDirect(conversation)
                        || (Groups.findOrEmpty(rows, conversation).getPair()
                                && !GroupVisibility.manages(rows, conversation, sender)));
    }
}
