package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.peerlink.state.v1.AddressRecord;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Sha256;
import io.peerlink.statemachine.store.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** How users are notified by push and mail: their settings, the index of their addresses, and the channels' subscribers. Stateless. */
public final class Contacts {
    private static final byte[] KEYS = KeyCodec.name("keys");

    private Contacts() {}

    /** Returns the peer's row, or an empty one. */
    public static ContactRecord of(Rows rows, String peer) {
        ContactRecord record =
                Peers.findOrEmpty(rows, peer).getHasContact() ? rows.get(Tables.CONTACTS, KeyCodec.name(peer)) : null;
        return Objects.requireNonNullElse(record, ContactRecord.getDefaultInstance());
    }

    public static Optional<NotificationKeysRecord> keys(Rows rows) {
        return Optional.ofNullable(rows.get(Tables.NOTIFICATION_KEYS, KEYS));
    }

    /** Stores the keys unless the cluster has some. Browsers have subscribed with the first. */
    public static void offerKeys(Transaction transaction, NotificationKeysRecord keys) {
        if (keys(transaction).isEmpty()) {
            transaction.put(Tables.NOTIFICATION_KEYS, KEYS, keys);
        }
    }

    /** Returns the user whom a sign-in by mail to this address opens. */
    public static Optional<String> holder(Rows rows, String issuer, String address) {
        return Optional.ofNullable(rows.get(Tables.ADDRESSES, key(issuer, address)))
                .map(AddressRecord::getPeer);
    }

    /**
     * Makes the peer the holder of an address, in place of any other that it has.
     *
     * @param proved false if an operator supplied the address and the user has not verified it; only its hash is then stored
     * @return false, without a change, if another user holds the address
     */
    public static boolean assign(EntryState state, String peer, String address, boolean proved) {
        Transaction transaction = state.transaction();
        String issuer = Peers.findOrEmpty(transaction, peer).getIssuer();
        if (!holder(transaction, issuer, address).orElse(peer).equals(peer)) {
            return false;
        }
        if (of(transaction, peer).getAddress().equals(address)) {
            return true;
        }
        deleteAddress(transaction, peer);
        // Links that were mailed to the previous address must stop working.
        state.signInLinks()
                .removeIf(
                        peer,
                        link -> !List.of("", address).contains(link.record().getAddress()));
        byte[] key = key(issuer, address);
        transaction.put(
                Tables.ADDRESSES, key, AddressRecord.newBuilder().setPeer(peer).build());
        ContactRecord.Builder contact = of(transaction, peer).toBuilder().setAddressKey(ByteString.copyFrom(key));
        if (proved) {
            contact.setAddress(address).setMailSinceMs(state.clockMs()).clearMailOff();
        }
        state.peers().putContact(peer, contact);
        return true;
    }

    /** Tells whether the peer may ask for a link to this address, which it holds or from which its name derives. */
    public static boolean accepts(Rows rows, String peer, String address) {
        ContactRecord contact = of(rows, peer);
        return contact.getAddressKey().isEmpty()
                ? !contact.getAddressRetired()
                : contact.getAddressKey()
                        .equals(ByteString.copyFrom(
                                key(Peers.findOrEmpty(rows, peer).getIssuer(), address)));
    }

    /** Disables sign-in by mail, until the user stores another address. */
    public static void retireAddress(EntryState state, String peer) {
        Transaction transaction = state.transaction();
        if (state.entry().reached(Formats.VERSION_0_9)
                && !Peers.activeIssuer(Peers.findOrEmpty(transaction, peer)).isEmpty()) {
            deleteAddress(transaction, peer);
            state.peers().putContact(peer, of(transaction, peer).toBuilder().setAddressRetired(true));
            state.signInLinks()
                    .removeIf(peer, link -> !link.record().getAddress().isEmpty());
        }
    }

    /** Forgets an address that an operator supplied and the user has not verified. */
    public static void dropUnproved(Transaction transaction, String peer) {
        if (of(transaction, peer).getAddress().isEmpty()) {
            deleteAddress(transaction, peer);
        }
    }

    static void deleteAddress(Transaction transaction, String peer) {
        ContactRecord contact = of(transaction, peer);
        if (!contact.getAddressKey().isEmpty()) {
            transaction.delete(Tables.ADDRESSES, contact.getAddressKey().toByteArray());
            replace(
                    transaction,
                    peer,
                    contact.toBuilder()
                            .clearAddress()
                            .clearAddressKey()
                            .clearAddressSetBy()
                            .setAddressRetired(contact.getAddressRetired()
                                    || !contact.getAddress().isEmpty()));
        }
    }

    /** Returns the members who get a push for every message of the channel. The applier bounds their number. */
    public static List<String> subscribers(Rows rows, String channel) {
        byte[] prefix = KeyCodec.prefix(channel);
        List<String> peers = new ArrayList<>();
        rows.scan(
                Tables.CHANNEL_SUBSCRIBERS,
                prefix,
                KeyCodec.endOf(prefix),
                row -> peers.add(KeyCodec.nameAt(row.key(), prefix.length)));
        return peers;
    }

    /** Adds a subscription that the peer does not have. */
    public static void subscribe(EntryState state, String peer, String channel) {
        state.transaction().put(Tables.CHANNEL_SUBSCRIBERS, KeyCodec.names(channel, peer), Empty.getDefaultInstance());
        ContactRecord.Builder contact = of(state.transaction(), peer).toBuilder();
        contact.addChannelsBuilder()
                .setName(channel)
                .setAfterSequence(state.messages().of(channel).lastSequence());
        state.peers().putContact(peer, contact);
    }

    public static void unsubscribe(Transaction transaction, String peer, String channel) {
        ContactRecord contact = of(transaction, peer);
        List<ContactRecord.Channel> others = contact.getChannelsList().stream()
                .filter(each -> !each.getName().equals(channel))
                .toList();
        if (others.size() < contact.getChannelsCount()) {
            transaction.delete(Tables.CHANNEL_SUBSCRIBERS, KeyCodec.names(channel, peer));
            replace(transaction, peer, contact.toBuilder().clearChannels().addAllChannels(others));
        }
    }

    /** Deletes all rows about the peer. */
    static void forget(Transaction transaction, String peer) {
        if (Peers.findOrEmpty(transaction, peer).getHasContact()) {
            deleteAddress(transaction, peer);
            of(transaction, peer).getChannelsList().forEach(each -> unsubscribe(transaction, peer, each.getName()));
            transaction.delete(Tables.CONTACTS, KeyCodec.name(peer));
        }
    }

    private static void replace(Transaction transaction, String peer, ContactRecord.Builder contact) {
        transaction.put(Tables.CONTACTS, KeyCodec.name(peer), contact.build());
    }

    private static byte[] key(String issuer, String address) {
        return Sha256.begin().digest((issuer + '\0' + address).getBytes(StandardCharsets.UTF_8));
    }
}
