package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** Hashes all rows in order. Each row contributes its table number, key length, key, value length and value. */
final class DigestReader {
    private DigestReader() {}

    static StateDigest digest(ReadSnapshot rows) {
        MessageDigest all = Sha256.begin();
        MessageDigest content = Sha256.begin();
        for (ColumnFamily family : ColumnFamily.values()) {
            rows.scanRaw(family, new byte[0], (key, value) -> {
                add(all, family, key, value);
                if (isContent(family, key)) {
                    add(content, family, key, family == ColumnFamily.PEERS ? withoutSessions(value) : value);
                }
                return true;
            });
        }
        var applied = rows.get(Tables.APPLIED, Tables.appliedKey());
        LogPosition position =
                applied == null ? LogPosition.NONE : new LogPosition(applied.getTerm(), applied.getIndex());
        return new StateDigest(position, ByteString.copyFrom(all.digest()), ByteString.copyFrom(content.digest()));
    }

    private static void add(MessageDigest sha256, ColumnFamily family, byte[] key, byte[] value) {
        sha256.update(ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(family.number())
                .putInt(key.length)
                .flip());
        sha256.update(key);
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(value.length).flip());
        sha256.update(value);
    }

    /** Removes the incarnation counter from a peer's row, because the content hash excludes sessions. */
    private static byte[] withoutSessions(byte[] peer) {
        return Tables.PEERS.decode(peer).toBuilder()
                .clearLastIncarnation()
                .build()
                .toByteArray();
    }

    private static boolean isContent(ColumnFamily family, byte[] key) {
        return switch (family) {
            case APPLIED, INCARNATIONS, OUTCOMES, SWEEP, PURGE, RETENTIONS -> false;
            case DUE -> !DueTask.isOf(DueTask.Type.INCARNATION, key);
            case NAMES, PEERS, GROUPS, MEMBERS, TENURES, MEMBERSHIPS, CONVERSATIONS, MESSAGES, INBOX, CURSORS -> true;
            case DELIVERED_MARKS, READ_MARKS, ENDINGS, INVITES, INVITATIONS, BANS, BLOCKS, FORMER_READERS -> true;
            case TOKENS, IDEMPOTENCY_KEYS, QUEUES, JOBS, JOB_INDEX, LEASES, LAST_LEASES, REPLIES -> true;
            case CONVERSATION_LISTS, INBOX_SHARES, PROFILES, DIRECTORY, FLOORS -> true;
            case SCHEDULES, SCHEDULE_INDEX, ERASURES, WEBHOOKS, NOTIFIED -> true;
            case SCHEDULED_JOBS, REVOCATIONS, FORMER_MEMBERS, FORMER_MEMBERSHIPS, REASON_LOCATIONS, HOLD -> true;
            case REVISIONS, CHANGES, CHANGED_MESSAGES, REACTIONS, REACTORS, MUTES -> true;
            case UNLISTED_PROFILES, SHORT_RETENTIONS, ORDER_KEYS, BLOCKED_JOBS, TURNS -> true;
            case EDIT_CHARGES, FINAL_STATES, MANAGED_GROUPS, MANAGED_MEMBERSHIPS, PUBLIC_GROUPS -> true;
            case ENDED_LEASES, FEED, IMPORT_MARKS, LABELS, CHANNEL_MENTIONS -> true;
            case THREADS, UNREAD_THREADS, THREAD_LISTS, THREAD_MARKS, SIGN_IN_LINKS -> true;
            case EARLIER_FOLLOWERS, LARGEST_GROUPS, NAME_SECRETS -> true;
            case CONTACTS, ADDRESSES, CHANNEL_SUBSCRIBERS, NOTIFICATION_KEYS -> true;
        };
    }
}
