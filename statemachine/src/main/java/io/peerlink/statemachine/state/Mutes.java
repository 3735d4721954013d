package io.peerlink.statemachine.state;

import io.peerlink.state.v1.MuteRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;

/** The conversations that peers have muted. A row lasts no longer than the conversation stays in the peer's list. Stateless. */
public final class Mutes {
    private Mutes() {}

    /** Returns the end of the mute, which may have passed; 0 if there is none. */
    public static long untilMs(Rows rows, String peer, String conversation) {
        MuteRecord mute = rows.get(Tables.MUTES, KeyCodec.names(peer, conversation));
        return mute == null ? 0 : mute.getUntilMs();
    }

    public static void put(Transaction transaction, String peer, String conversation, long untilMs) {
        transaction.put(
                Tables.MUTES,
                KeyCodec.names(peer, conversation),
                MuteRecord.newBuilder().setUntilMs(untilMs).build());
    }

    public static void remove(Transaction transaction, String peer, String conversation) {
        if (untilMs(transaction, peer, conversation) != 0) {
            transaction.delete(Tables.MUTES, KeyCodec.names(peer, conversation));
        }
    }
}
