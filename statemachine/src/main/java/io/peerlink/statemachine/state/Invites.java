package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.InviteRecord;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The invite codes for registration. Only their hashes are stored. Apply thread only. */
public final class Invites {
    /** The length of a key, which is a SHA-256 hash. */
    public static final int HASH_BYTES = 32;

    private static final int SWEPT_ROWS = 64;

    private final Transaction transaction;
    private final long clockMs;

    /** Returns a key that sorts after every invite key. */
    public static byte[] end() {
        byte[] end = new byte[HASH_BYTES + 1];
        Arrays.fill(end, (byte) 0xff);
        return end;
    }

    Invites(Transaction transaction, long clockMs) {
        this.transaction = transaction;
        this.clockMs = clockMs;
    }

    /**
     * Stores an invite, and deletes the expired ones among the next 64 rows. Hashes are uniformly distributed, so every row is swept
     * eventually and expired invites cannot accumulate.
     */
    public void add(ByteString hash, InviteRecord invite) {
        List<byte[]> expired = new ArrayList<>();
        int[] seen = new int[1];
        transaction.scan(Tables.INVITES, hash.toByteArray(), end(), row -> {
            if (row.value().getExpiresAtMs() <= clockMs) {
                expired.add(row.key());
            }
            return ++seen[0] < SWEPT_ROWS;
        });
        expired.forEach(key -> transaction.delete(Tables.INVITES, key));
        transaction.put(
                Tables.INVITES,
                hash.toByteArray(),
                invite.toBuilder().setCreatedAtMs(clockMs).build());
    }

    /** Deletes an invite. Returns true if it was stored, even if it had expired. */
    public boolean remove(ByteString hash) {
        boolean known = transaction.get(Tables.INVITES, hash.toByteArray()) != null;
        if (known) {
            transaction.delete(Tables.INVITES, hash.toByteArray());
        }
        return known;
    }

    /**
     * Consumes an invite.
     *
     * @param unlocks whether the name is locked
     * @return false, without changing anything, if the invite is not currently valid for this name
     */
    public boolean use(ByteString hash, String name, boolean unlocks) {
        if (hash.size() != HASH_BYTES) {
            return false;
        }
        InviteRecord invite = transaction.get(Tables.INVITES, hash.toByteArray());
        boolean valid = invite != null
                && invite.getExpiresAtMs() > clockMs
                && invite.getUnlocks() == unlocks
                && (invite.getName().isEmpty() || invite.getName().equals(name));
        if (valid) {
            transaction.delete(Tables.INVITES, hash.toByteArray());
        }
        return valid;
    }
}
