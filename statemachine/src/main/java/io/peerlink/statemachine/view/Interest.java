package io.peerlink.statemachine.view;

import io.peerlink.state.v1.MuteRecord;
import io.peerlink.statemachine.state.Mutes;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.store.Rows;

/** The messages of a conversation about which a peer may be notified. */
enum Interest {
    EVERYTHING,
    MENTIONS,
    NOTHING;

    static Interest of(Rows rows, String peer, String conversation, long nowMs) {
        if (Peers.findOrEmpty(rows, peer).getSuspended()) {
            return NOTHING;
        }
        MuteRecord mute = Mutes.of(rows, peer, conversation);
        if (mute.getUntilMs() <= nowMs) {
            return EVERYTHING;
        }
        return mute.getExceptMentions() ? MENTIONS : NOTHING;
    }
}
