package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.state.v1.PushSubscription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads how users are notified by push and mail, and what is due for them. Each call reads one snapshot, and a bounded number of rows. */
public interface ContactView {
    /** A time that never comes. */
    long NEVER = Long.MAX_VALUE;

    Optional<NotificationKeysRecord> keys();

    /** Returns true while a restore's hold stops all notifications. */
    boolean isOnHold();

    Contact of(String peer, long nowMs);

    /** Returns the user who has this address, or to whom an operator has mailed a link there. */
    Optional<String> holder(String issuer, String address);

    /** Returns the members who get a push for every message of the channel. */
    List<String> subscribers(String channel);

    /** Returns the users who have ever had a subscription, an address or a setting. */
    SignInView.Page<String> users(ByteString after, int usersMax);

    Plan plan(String peer, Query query, long nowMs);

    /**
     * @param issuer empty if the user is suspended, locked or erased
     * @param devices the subscriptions, by the hash of their sign-in's token
     */
    record Contact(String issuer, ContactRecord settings, Map<ByteString, PushSubscription> devices) {}

    /** Tells whether the user has a sign-in that has not expired. */
    boolean isSignedIn(String peer, long nowMs);

    /**
     * @param byMail whether to continue from the last mail, which omits the channels' ordinary messages, or from the last push
     * @param sinceMs older messages are passed over
     * @param afterMs how long a message stays unread before it is due
     * @param held the conversations that wait for a later call
     * @param isolated the isolated issuers
     */
    record Query(boolean byMail, long sinceMs, long afterMs, Set<String> held, Set<String> isolated) {}

    /**
     * What is due. A conversation can occur several times.
     *
     * @param position to log once all of it has been sent; empty if it has not changed
     * @param nextMs when more will be due, apart from the held conversations
     */
    record Plan(
            List<WebhookView.Unconfirmed> messages,
            List<StateView.InvitationView> invitations,
            Optional<NotifiedRecord> position,
            long nextMs) {}
}
