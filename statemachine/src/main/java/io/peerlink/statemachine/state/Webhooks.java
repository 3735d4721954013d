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
    private final SortedSet<String> changed = new TreeSet<>();

    Webhooks(Transaction transaction) {
        this.transaction = transaction;
    }

    public @Nullable WebhookRecord find(String owner) {
        return transaction.get(Tables.WEBHOOKS, KeyCodec.name(owner));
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

    /**
     * Pauses the webhook if this token of the peer or one of its descendants set it, or may have set it.
     *
     * @param generation replaces the webhook's generation, so that a post in flight confirms nothing
     */
    public void revoke(String owner, String peer, long token, long generation) {
        WebhookRecord webhook = find(owner);
        if (webhook != null
                && webhook.getSetBy().equals(peer)
                && (!webhook.hasToken()
                        || webhook.getToken() == token
                        || webhook.getTokenAncestorsList().contains(token))) {
            put(owner, webhook.toBuilder().setPaused(true).setRevoked(true).setGeneration(generation));
        }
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

    /** Removes the issuer's webhook if this back end set it. */
    void removeOfBackEnd(String peer, String issuer) {
        WebhookRecord webhook = issuer.isEmpty() ? null : find(WebhookView.owner(peer, issuer));
        if (webhook != null && webhook.getSetBy().equals(peer)) {
            remove(WebhookView.owner(peer, issuer));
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
