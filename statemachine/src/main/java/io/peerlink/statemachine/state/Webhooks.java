package io.peerlink.statemachine.state;

import io.peerlink.state.v1.WebhookRecord;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The webhooks of peers and issuers. Apply thread only. */
public final class Webhooks {
    private final Transaction transaction;
    private final long index;
    private final SortedSet<String> changed = new TreeSet<>();

    Webhooks(Transaction transaction, long index) {
        this.index = index;
        this.transaction = transaction;
    }

    public @Nullable WebhookRecord find(String owner) {
        return transaction.get(Tables.WEBHOOKS, KeyCodec.name(owner));
    }

    /** Returns the replaced secrets in the form of any log format, newest first. Some may have expired. */
    public static List<WebhookRecord.TimedSecret> replacedSecrets(WebhookRecord webhook) {
        return webhook.getPreviousUntilMs() == 0
                ? webhook.getReplacedSecretsList()
                : List.of(WebhookRecord.TimedSecret.newBuilder()
                        .setSecret(webhook.getPreviousSecret())
                        .setUntilMs(webhook.getPreviousUntilMs())
                        .build());
    }

    public void put(String owner, WebhookRecord.Builder webhook) {
        transaction.put(Tables.WEBHOOKS, KeyCodec.name(owner), webhook.build());
        changed.add(owner);
    }

    /** Removes the webhook if it exists. */
    public void remove(String owner) {
        if (find(owner) != null) {
            transaction.delete(Tables.WEBHOOKS, KeyCodec.name(owner));
            changed.add(owner);
        }
    }

    /** Returns true if this token of the peer, or one of its descendants, set the webhook or obtained its secret. */
    public boolean hasTraceOf(String owner, String peer, long token) {
        WebhookRecord webhook = find(owner);
        return webhook != null
                && ((webhook.getSetBy().equals(peer)
                                && (webhook.getToken() == token
                                        || webhook.getTokenAncestorsList().contains(token)))
                        || (webhook.getSecretBy().equals(peer)
                                && webhook.getSecretTokensList().contains(token)));
    }

    /** Pauses the webhook if it has a trace of the token, or if the peer set it before the routers recorded tokens. */
    public void revoke(String owner, String peer, long token) {
        WebhookRecord webhook = find(owner);
        if (webhook != null
                && (hasTraceOf(owner, peer, token) || (webhook.getSetBy().equals(peer) && !webhook.hasToken()))) {
            pauseUntilSet(owner, webhook);
        }
    }

    /** The new generation ensures that a post in flight confirms nothing. */
    private void pauseUntilSet(String owner, WebhookRecord webhook) {
        put(
                owner,
                webhook.toBuilder()
                        .setPaused(true)
                        .setRevoked(true)
                        .setGeneration(index)
                        .clearKeyedSecrets());
    }

    /** Reports the peer's webhook as changed, if it has one. */
    void ownerChanged(String peer) {
        if (find(peer) != null) {
            changed.add(peer);
        }
    }

    /** Reports every webhook as changed. The limit on webhooks bounds the work. */
    void allChanged() {
        transaction.scan(Tables.WEBHOOKS, KeyCodec.prefix(""), KeyCodec.endOfNames(), row -> {
            changed.add(KeyCodec.nameAt(row.key(), 0));
            return true;
        });
    }

    /** Removes the issuer's webhook if this back end set it, and pauses it if the back end has only obtained its secret. */
    void endAuthorityOfBackEnd(String peer, String issuer) {
        WebhookRecord webhook = issuer.isEmpty() ? null : find(WebhookView.owner(peer, issuer));
        if (webhook != null && webhook.getSetBy().equals(peer)) {
            remove(WebhookView.owner(peer, issuer));
        } else if (webhook != null && webhook.getSecretBy().equals(peer)) {
            pauseUntilSet(WebhookView.owner(peer, issuer), webhook);
        }
    }

    /** Deletes the record of what a webhook has reported about the peer. */
    void forgetNotified(String peer, String owner) {
        if (transaction.get(Tables.NOTIFIED, KeyCodec.names(peer, owner)) != null) {
            transaction.delete(Tables.NOTIFIED, KeyCodec.names(peer, owner));
        }
    }

    List<Effect> effects() {
        return changed.stream().<Effect>map(Effect.WebhookChanged::new).toList();
    }
}
