package io.peerlink.statemachine.state;

import io.peerlink.state.v1.MuteRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;

/** The conversations that peers have muted. A row lasts no longer than the conversation stays in the peer's list. Stateless. */
public final class Mutes {
    private Mutes() {}

    /** Returns the mute, which may have ended. Without one, it returns a mute that ended at time 0. */
    public static MuteRecord of(Rows rows, String peer, String conversation) {
        MuteRecord mute = rows.get(Tables.MUTES, KeyCodec.names(peer, conversation));
        return mute == null ? MuteRecord.getDefaultInstance() : mute;
    }

    public static void put(
            Transaction transaction, String peer, String conversation, long untilMs, boolean exceptMentions) {
        transaction.put(
                Tables.MUTES,
                KeyCodec.names(peer, conversation),
                MuteRecord.newBuilder()
                        .setUntilMs(untilMs)
                        .setExceptMentions(exceptMentions)
                        .build());
    }

    public static void remove(Transaction transaction, String peer, String conversation) {
        if (of(transaction, peer, conversation).getUntilMs() != 0) {
            transaction.delete(Tables.MUTES, KeyCodec.names(peer, conversation));
        }
    }
}
