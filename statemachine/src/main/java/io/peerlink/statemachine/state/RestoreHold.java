package io.peerlink.statemachine.state;

import com.google.protobuf.Empty;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;

/** The hold that a restore can start. While it lasts, no schedule is released and every webhook counts as paused. Stateless. */
public final class RestoreHold {
    private static final byte[] KEY = KeyCodec.name("hold");

    private RestoreHold() {}

    public static boolean isOn(Rows rows) {
        return rows.get(Tables.HOLD, KEY) != null;
    }

    public static void set(EntryState state, boolean on) {
        if (on == isOn(state.transaction())) {
            return;
        }
        if (on) {
            state.transaction().put(Tables.HOLD, KEY, Empty.getDefaultInstance());
        } else {
            state.transaction().delete(Tables.HOLD, KEY);
        }
        state.webhooks().allChanged();
    }
}
