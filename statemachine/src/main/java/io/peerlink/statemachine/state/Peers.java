package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.InvitationRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.UserRole;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Registered peers with their keys, block lists and group invitations. Apply thread only.
 *
 * <p>Invariant: the counts in a PeerRecord match the peer's rows in BLOCKS and INVITATIONS.
 */
public final class Peers {
    private static final int REVOKED_TOKENS_MAX = 16;

    private final Transaction transaction;
    private final EntryState.Entry entry;
    private final Tokens tokens;
    private final SignInLinks links;
    private final Webhooks webhooks;
    private final long clockMs;
    private long blockChanges;

    Peers(
            Transaction transaction,
            EntryState.Entry entry,
            Tokens tokens,
            SignInLinks links,
            Webhooks webhooks,
            long clockMs) {
        this.links = links;
        this.entry = entry;
        this.webhooks = webhooks;
        this.tokens = tokens;
        this.transaction = transaction;
        this.clockMs = clockMs;
    }

    /** Returns the peer, or null if the name is not registered. */
    public @Nullable PeerRecord find(String name) {
        return transaction.get(Tables.PEERS, KeyCodec.name(name));
    }

    /** Returns the peer, or an empty record if the name is not registered. */
    public static PeerRecord findOrEmpty(Rows rows, String name) {
        return Objects.requireNonNullElse(rows.get(Tables.PEERS, KeyCodec.name(name)), PeerRecord.getDefaultInstance());
    }

    public static boolean isBackEndOf(PeerRecord peer, String issuer) {
        return !issuer.isEmpty() && peer.getBackEndOf().equals(issuer);
    }

    /** Returns the issuer whose rules apply to the peer; empty for none. A back end that logs in with its own issuer's JWTs is exempt. */
    static String governingIssuer(PeerRecord peer) {
        return isBackEndOf(peer, peer.getIssuer()) ? "" : peer.getIssuer();
    }

    /** Like {@link #find}, but also null for an erased peer. */
    public @Nullable PeerRecord findActive(String name) {
        PeerRecord peer = find(name);
        return peer == null || peer.getErased() ? null : peer;
    }

    /**
     * Revokes all credentials of the peer permanently.
     *
     * @return the invite that would have unlocked the name; empty if it was not locked
     */
    public ByteString erase(String name) {
        ByteString unlock = existing(name).getUnlock();
        Contacts.forget(transaction, name);
        store(
                name,
                changed(name, ByteString.EMPTY)
                        .clearHasContact()
                        .setErased(true)
                        .setPresenceHidden(true)
                        .clearBackEndOf()
                        .clearRevokedTokens()
                        .clearSuspendedByFormerIssuers()
                        .clearSubject());
        webhooks.forgetNotified(name, name);
        webhooks.forgetNotified(name, WebhookView.owner(name, existing(name).getIssuer()));
        blockChanges++;
        return unlock;
    }

    /** Counts a new pending schedule of the peer, and returns its id. */
    long scheduleAdded(String name, long bytes) {
        PeerRecord.Builder record = existing(name);
        store(
                name,
                record.setLastSchedule(record.getLastSchedule() + 1)
                        .setSchedules(record.getSchedules() + 1)
                        .setScheduleBytes(record.getScheduleBytes() + bytes));
        return record.getLastSchedule();
    }

    void scheduleEnded(String name, long bytes) {
        PeerRecord.Builder record = existing(name);
        store(name, record.setSchedules(record.getSchedules() - 1).setScheduleBytes(record.getScheduleBytes() - bytes));
    }

    /** Returns true if the peer refuses direct messages and invitations from the sender, because it blocks the sender or is erased. */
    public boolean refuses(String peer, String sender) {
        return findActive(peer) == null || isBlocked(peer, sender);
    }

    /** Registers a peer under an unused name. */
    public void add(String name, ByteString publicKey, String issuer) {
        byte[] key = KeyCodec.name(name);
        transaction.put(
                Tables.NAMES,
                key,
                NameRecord.newBuilder().setKind(NameKind.PEER).build());
        transaction.put(
                Tables.PEERS,
                key,
                PeerRecord.newBuilder()
                        .setPublicKey(publicKey)
                        .setIssuer(issuer)
                        .setCreatedAtMs(clockMs)
                        .build());
        transaction.put(Tables.CURSORS, key, CursorRecord.getDefaultInstance());
    }

    /** Returns the issuer whose JWTs can act as the peer, or empty if it has none, is locked or is erased. */
    public static String activeIssuer(PeerRecord peer) {
        return peer.getUnlock().isEmpty() && !peer.getErased() ? peer.getIssuer() : "";
    }

    /** Returns a locked name to the issuer that owns it, bound to this subject. */
    public void unlockForIssuer(String name, ByteString subject) {
        store(name, changed(name, ByteString.EMPTY).setSubject(subject));
    }

    /** Binds the name of an issuer's peer to a subject; an empty one removes the binding. */
    public void bind(String name, ByteString subject) {
        store(name, existing(name).setSubject(subject));
        tokens.issuerAccessChanged();
    }

    /**
     * Gives the name to an issuer, and revokes the peer's key and tokens.
     *
     * @return the invite that would have unlocked the name; empty if it was not locked
     */
    public ByteString assign(String name, String issuer, ByteString subject) {
        ByteString unlock = existing(name).getUnlock();
        PeerRecord.Builder record = changed(name, ByteString.EMPTY);
        // A suspension is the decision of one issuer, so it rests while another one has the name.
        SortedSet<String> suspendedBy = new TreeSet<>(record.getSuspendedByFormerIssuersList());
        if (record.getSuspended()) {
            suspendedBy.add(record.getIssuer());
        }
        record.setSuspended(suspendedBy.remove(issuer));
        if (entry.reached(Formats.VERSION_0_6)) {
            record.clearSuspendedByFormerIssuers().addAllSuspendedByFormerIssuers(suspendedBy);
        }
        store(name, record.setIssuer(issuer).clearBackEndOf());
        bind(name, subject);
        return unlock;
    }

    /** Replaces a peer's key, and returns the number of key changes so far. An issuer that owned the name loses it. */
    public int setKey(String name, ByteString publicKey) {
        PeerRecord.Builder record =
                changed(name, publicKey).clearIssuer().clearSubject().clearSuspended();
        store(name, record);
        return record.getKeyChanges();
    }

    /**
     * Removes the key of a registered peer. The peer cannot register the same key again.
     *
     * @param unlock the hash of the invite that lets the peer register a new key
     * @return the hash of the previous unlock invite; empty if there was none
     */
    public ByteString lock(String name, ByteString unlock) {
        PeerRecord before = existing(name).build();
        PeerRecord.Builder locked = changed(name, ByteString.EMPTY).setUnlock(unlock);
        locked.setLockedKey(before.getPublicKey().isEmpty() ? before.getLockedKey() : before.getPublicKey());
        store(name, locked);
        return before.getUnlock();
    }

    /** Returns the peer's record with a new key. Also revokes the published encryption key, all tokens, the sign-in links, the email address and the webhooks, which the old key authorized. */
    private PeerRecord.Builder changed(String name, ByteString publicKey) {
        tokens.removeIf(name, _ -> true);
        links.removeIf(name, _ -> true);
        Contacts.deleteAddress(transaction, name);
        PeerRecord.Builder record = existing(name);
        webhooks.remove(name);
        webhooks.endAuthorityOfBackEnd(name, record.getBackEndOf());
        if (!record.getIssuer().isEmpty()) {
            tokens.issuerAccessChanged();
        }
        return record.setPublicKey(publicKey)
                .setKeyChanges(record.getKeyChanges() + 1)
                .clearUnlock()
                .clearLockedKey()
                .clearEncryptionKey()
                .clearEncryptionKeySignature();
    }

    /** Makes the peer the back end of an issuer, or of none. The webhook that it set for another issuer ends. */
    public void grantBackEnd(String name, String issuer) {
        PeerRecord.Builder record = existing(name);
        if (!record.getBackEndOf().equals(issuer)) {
            webhooks.endAuthorityOfBackEnd(name, record.getBackEndOf());
            store(name, record.setBackEndOf(issuer));
        }
    }

    public void setSuspended(String name, boolean suspended) {
        store(name, existing(name).setSuspended(suspended));
        tokens.issuerAccessChanged();
        webhooks.ownerChanged(name);
    }

    public void setRole(String name, UserRole role) {
        store(name, existing(name).setRole(role));
        reachChanged();
    }

    /** Makes the later sends of this entry check their permissions again, after a grant or a change of a peer's issuer. */
    public void reachChanged() {
        blockChanges++;
    }

    /** Remembers the id of a revoked token, so that a later report of its leak differs from a mistyped id. */
    public void tokenRevoked(String name, long id) {
        PeerRecord.Builder record = existing(name);
        List<Long> ids = new ArrayList<>(record.getRevokedTokensList());
        ids.remove((Long) id);
        ids.add(id);
        store(
                name,
                record.clearRevokedTokens()
                        .addAllRevokedTokens(ids.subList(Math.max(0, ids.size() - REVOKED_TOKENS_MAX), ids.size())));
    }

    /** Stores the peer's row in CONTACTS. */
    public void putContact(String name, ContactRecord.Builder contact) {
        if (!existing(name).getHasContact()) {
            store(name, existing(name).setHasContact(true));
        }
        transaction.put(Tables.CONTACTS, KeyCodec.name(name), contact.build());
    }

    public void markDerived(String name) {
        store(name, existing(name).setDerived(true));
    }

    /** Replaces a peer's published encryption key and its signature. */
    public void publish(String name, ByteString encryptionKey, ByteString signature) {
        store(name, existing(name).setEncryptionKey(encryptionKey).setEncryptionKeySignature(signature));
    }

    public void hidePresence(String name, boolean hidden) {
        store(name, existing(name).setPresenceHidden(hidden));
    }

    public void setStaysUnlisted(String name, boolean unlisted) {
        if (existing(name).getStaysUnlisted() != unlisted) {
            store(name, existing(name).setStaysUnlisted(unlisted));
        }
    }

    public void polled(String name) {
        store(name, existing(name).setPolledAtMs(clockMs));
    }

    /** Returns true if the sender belongs to one of these issuers, and the recipient is neither the sender nor that issuer's back end. */
    public static boolean isConfined(Rows rows, List<String> issuers, String sender, String recipient) {
        PeerRecord from =
                issuers.isEmpty() || sender.equals(recipient) ? null : rows.get(Tables.PEERS, KeyCodec.name(sender));
        if (from == null || !issuers.contains(from.getIssuer())) {
            return false;
        }
        PeerRecord to = rows.get(Tables.PEERS, KeyCodec.name(recipient));
        return to == null || !to.getBackEndOf().equals(from.getIssuer());
    }

    /** Returns a counter that increases with every block list change in this entry, and with {@link #reachChanged}. */
    public long blockChanges() {
        return blockChanges;
    }

    public boolean isBlocked(String peer, String blocked) {
        PeerRecord record = find(peer);
        // Check the count first. Most peers have an empty block list, and missing rows are not cached, so each lookup
        // would reach RocksDB.
        return record != null
                && record.getBlocked() > 0
                && transaction.get(Tables.BLOCKS, KeyCodec.names(peer, blocked)) != null;
    }

    /** Blocks or unblocks a name. Idempotent. */
    public void setBlocked(String peer, String other, boolean blocked) {
        if (isBlocked(peer, other) == blocked) {
            return;
        }
        blockChanges++;
        PeerRecord.Builder record = existing(peer);
        if (blocked) {
            transaction.put(Tables.BLOCKS, KeyCodec.names(peer, other), Empty.getDefaultInstance());
            store(peer, record.setBlocked(record.getBlocked() + 1));
        } else {
            transaction.delete(Tables.BLOCKS, KeyCodec.names(peer, other));
            store(peer, record.setBlocked(record.getBlocked() - 1));
        }
    }

    /** Returns the groups to which {@code by} has invited the peer. */
    public List<String> invitationsBy(String peer, String by) {
        return invitations(peer).entrySet().stream()
                .filter(invitation -> invitation.getValue().equals(by))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the peer's invitations as a sorted map from group to inviter. */
    public SortedMap<String, String> invitations(String peer) {
        SortedMap<String, String> invitations = new TreeMap<>();
        PeerRecord record = find(peer);
        int waiting = record == null ? 0 : record.getInvitations();
        if (waiting == 0) {
            // Skip the scan, which would iterate over the tombstones of deleted invitations.
            return invitations;
        }
        byte[] prefix = KeyCodec.prefix(peer);
        transaction.scan(Tables.INVITATIONS, prefix, KeyCodec.endOf(prefix), row -> {
            invitations.put(
                    KeyCodec.nameAt(row.key(), prefix.length), row.value().getBy());
            return invitations.size() < waiting;
        });
        return invitations;
    }

    public boolean isInvited(String peer, String group) {
        InvitationRecord invitation = transaction.get(Tables.INVITATIONS, KeyCodec.names(peer, group));
        return invitation != null && invitation.getGeneration() == Groups.generation(transaction, group);
    }

    /** Adds an invitation that the peer does not have. It replaces a stale one to an earlier group of that name. */
    public void invite(String peer, String group, String by) {
        byte[] key = KeyCodec.names(peer, group);
        if (transaction.get(Tables.INVITATIONS, key) == null) {
            PeerRecord.Builder record = existing(peer);
            store(peer, record.setInvitations(record.getInvitations() + 1));
        }
        transaction.put(
                Tables.INVITATIONS,
                key,
                InvitationRecord.newBuilder()
                        .setBy(by)
                        .setAtMs(clockMs)
                        .setGeneration(Groups.generation(transaction, group))
                        .build());
    }

    /** Deletes an existing invitation, which was revoked, declined or accepted. */
    public void uninvite(String peer, String group) {
        transaction.delete(Tables.INVITATIONS, KeyCodec.names(peer, group));
        PeerRecord.Builder record = existing(peer);
        store(peer, record.setInvitations(record.getInvitations() - 1));
    }

    private PeerRecord.Builder existing(String name) {
        PeerRecord record = find(name);
        if (record == null) {
            throw new IllegalStateException("no peer " + name);
        }
        return record.toBuilder();
    }

    /** If the change takes the peer off an issuer's side, the groups that have followed it there stay on that side. */
    private void store(String name, PeerRecord.Builder record) {
        String side = Isolation.sideOfCreator(findOrEmpty(transaction, name));
        // Groups from before log format 17 did not set the flag, and have the first position.
        boolean hasFollowers = record.getHasGroupWithoutSide() || record.getFormerSidesCount() == 0;
        if (entry.reached(Formats.VERSION_0_6)
                && hasFollowers
                && !side.isEmpty()
                && !side.equals(Isolation.sideOfCreator(record))) {
            record.addFormerSides(side).clearHasGroupWithoutSide();
        }
        transaction.put(Tables.PEERS, KeyCodec.name(name), record.build());
    }
}
