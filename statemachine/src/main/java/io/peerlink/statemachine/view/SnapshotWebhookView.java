package io.peerlink.statemachine.view;

import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.WebhookRecord;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.state.ChannelMentions;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.RestoreHold;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Webhooks;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads webhooks. Each call uses its own snapshot. Thread-safe. */
final class SnapshotWebhookView implements WebhookView {

    private final RocksStore store;
    private final RunCache runs;

    SnapshotWebhookView(RocksStore store, RunCache runs) {
        this.store = store;
        this.runs = runs;
    }

    @Override
    public Optional<Webhook> webhook(String owner) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Optional.ofNullable(rows.get(Tables.WEBHOOKS, KeyCodec.name(owner)))
                    .map(record -> view(rows, owner, record));
        }
    }

    @Override
    public List<Webhook> all() {
        List<Webhook> webhooks = new ArrayList<>();
        try (ReadSnapshot rows = store.snapshot()) {
            rows.scan(
                    Tables.WEBHOOKS,
                    KeyCodec.after(KeyCodec.name("")),
                    KeyCodec.endOfNames(),
                    row -> webhooks.add(view(rows, KeyCodec.nameAt(row.key(), 0), row.value())));
        }
        return webhooks;
    }

    private static Webhook view(Rows rows, String owner, WebhookRecord record) {
        return new Webhook(
                owner,
                record.getUrl(),
                record.getNotifyAfterMs(),
                record.getSecret(),
                Webhooks.replacedSecrets(record).stream()
                        .map(replaced -> new ReplacedSecret(replaced.getSecret(), replaced.getUntilMs()))
                        .toList(),
                record.getPaused()
                        || RestoreHold.isOn(rows)
                        || (record.getNotifyAfterMs() == 0
                                && Peers.findOrEmpty(rows, owner).getSuspended()),
                record.getGeneration(),
                record.getCreatedAtMs(),
                record.getUntilRead(),
                record.getThreads());
    }

    @Override
    public String issuerOf(String peer) {
        return peer(peer).getIssuer();
    }

    @Override
    public String backEndOf(String peer) {
        return peer(peer).getBackEndOf();
    }

    private PeerRecord peer(String name) {
        try (ReadSnapshot rows = store.snapshot()) {
            return Peers.findOrEmpty(rows, name);
        }
    }

    @Override
    public UserPage usersWithBacklog(String issuer, String afterPeer, int scannedMax) {
        List<String> users = new ArrayList<>();
        String[] last = {""};
        int[] scanned = {0};
        try (ReadSnapshot rows = store.snapshot()) {
            String owner = WebhookView.owner("", issuer);
            WebhookRecord webhook = rows.get(Tables.WEBHOOKS, KeyCodec.name(owner));
            boolean untilRead = webhook != null && webhook.getUntilRead();
            rows.scan(Tables.CURSORS, KeyCodec.after(KeyCodec.name(afterPeer)), KeyCodec.endOfNames(), row -> {
                last[0] = KeyCodec.nameAt(row.key(), 0);
                long passed = untilRead
                        ? NotificationPlanner.notified(rows, last[0], owner).getInboxSequence()
                        : row.value().getConfirmed();
                boolean mayHaveWork = row.value().getHead() > passed
                        || !ChannelMentions.of(rows, last[0]).isEmpty()
                        || (webhook != null
                                && webhook.getThreads()
                                && !UnreadReplies.conversations(rows, last[0]).isEmpty());
                PeerRecord peer = mayHaveWork ? rows.get(Tables.PEERS, row.key()) : null;
                if (peer != null && peer.getIssuer().equals(issuer)) {
                    users.add(last[0]);
                }
                return ++scanned[0] < scannedMax;
            });
        }
        return new UserPage(users, scanned[0] == scannedMax ? last[0] : "");
    }

    @Override
    public NotifyStep nextNotification(Webhook webhook, String peer, long nowMs) {
        try (ReadSnapshot rows = store.snapshot()) {
            Criteria criteria = new Criteria(
                    webhook.createdAtMs(),
                    webhook.notifyAfterMs(),
                    webhook.untilRead(),
                    webhook.threads(),
                    List.of(),
                    Set.of(),
                    NotificationPlanner.notified(rows, peer, webhook.owner()));
            return nextStep(rows, new MessageReader(rows, runs), criteria, peer, nowMs);
        }
    }

    static NotifyStep nextStep(Rows rows, MessageReader messages, Criteria criteria, String peer, long nowMs) {
        NotifyStep mentions = new MentionPlanner(rows, messages, criteria, peer).plan(nowMs);
        if (mentions instanceof NotifyStep.Report) {
            return mentions;
        }
        NotifyStep inbox = new NotificationPlanner(rows, messages, criteria, peer).plan(nowMs);
        boolean mentionIsNext = inbox instanceof NotifyStep.Idle
                || (inbox instanceof NotifyStep.Wait one
                        && mentions instanceof NotifyStep.Wait other
                        && other.untilMs() < one.untilMs());
        return mentionIsNext ? mentions : inbox;
    }
}
