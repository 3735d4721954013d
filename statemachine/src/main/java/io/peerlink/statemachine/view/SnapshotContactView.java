package io.peerlink.statemachine.view;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.ContactView;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateView.InvitationView;
import io.peerlink.statemachine.WebhookView.NotifyStep;
import io.peerlink.statemachine.WebhookView.Unconfirmed;
import io.peerlink.statemachine.state.Contacts;
import io.peerlink.statemachine.state.Isolation;
import io.peerlink.statemachine.state.Peers;
import io.peerlink.statemachine.state.RestoreHold;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.Tokens;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads contacts, and plans their pushes and mails. Each call uses its own snapshot. Thread-safe. */
final class SnapshotContactView implements ContactView {
    /** Each step of the planners covers one conversation, or passes messages that need no notification. */
    private static final int STEPS_MAX = 100;

    private final RocksStore store;
    private final RunCache runs;

    SnapshotContactView(RocksStore store, RunCache runs) {
        this.store = store;
        this.runs = runs;
    }

    private <T> T read(Function<Rows, T> query) {
        try (ReadSnapshot rows = store.snapshot()) {
            return query.apply(rows);
        }
    }

    @Override
    public Optional<NotificationKeysRecord> keys() {
        return read(Contacts::keys);
    }

    @Override
    public boolean isOnHold() {
        return read(RestoreHold::isOn);
    }

    @Override
    public boolean isSignedIn(String peer, long nowMs) {
        return read(rows ->
                Tokens.all(rows, peer).stream().anyMatch(token -> token.isSignIn() && !token.hasExpired(nowMs)));
    }

    @Override
    public Contact of(String peer, long nowMs) {
        return read(rows -> {
            PeerRecord record = Peers.findOrEmpty(rows, peer);
            return new Contact(
                    record.getSuspended() ? "" : Peers.activeIssuer(record),
                    Contacts.of(rows, peer),
                    record.getHasContact() ? Tokens.subscriptions(rows, peer, nowMs) : Map.of());
        });
    }

    @Override
    public Optional<String> holder(String issuer, String address) {
        return read(rows -> Contacts.holder(rows, issuer, address));
    }

    @Override
    public List<String> subscribers(String channel) {
        return read(rows -> Contacts.subscribers(rows, channel));
    }

    @Override
    public SignInView.Page<String> users(ByteString after, int usersMax) {
        return read(rows -> SnapshotSignInView.page(
                rows,
                Tables.CONTACTS,
                KeyCodec.after(after.toByteArray()),
                KeyCodec.endOfNames(),
                usersMax,
                row -> Optional.of(KeyCodec.nameAt(row.key(), 0))));
    }

    @Override
    public Plan plan(String peer, Query query, long nowMs) {
        return read(rows -> plan(rows, peer, query, nowMs));
    }

    private Plan plan(Rows rows, String peer, Query query, long nowMs) {
        ContactRecord contact = Contacts.of(rows, peer);
        NotifiedRecord before = query.byMail() ? contact.getMailed() : contact.getPushed();
        List<ContactRecord.Channel> channels = query.byMail() ? List.of() : contact.getChannelsList();
        MessageReader reader = new MessageReader(rows, runs);
        List<Unconfirmed> messages = new ArrayList<>();
        NotifiedRecord position = before;
        long nextMs = nowMs;
        for (int steps = 0; steps < STEPS_MAX && nextMs == nowMs; steps++) {
            Criteria criteria =
                    new Criteria(query.sinceMs(), query.afterMs(), true, true, channels, query.held(), position);
            switch (SnapshotWebhookView.nextStep(rows, reader, criteria, peer, nowMs)) {
                case NotifyStep.Idle _ -> nextMs = NEVER;
                case NotifyStep.Wait wait -> nextMs = wait.untilMs();
                case NotifyStep.Report report -> {
                    report.messages().ifPresent(messages::add);
                    position = report.position();
                }
            }
        }
        List<InvitationView> due = new ArrayList<>();
        for (InvitationView invitation : invitations(rows, peer, query, before.getInvitedAtMs())) {
            if (invitation.atMs() + query.afterMs() <= nowMs) {
                due.add(invitation);
                position =
                        position.toBuilder().setInvitedAtMs(invitation.atMs()).build();
            } else {
                nextMs = Math.min(nextMs, invitation.atMs() + query.afterMs());
            }
        }
        return new Plan(messages, due, position.equals(before) ? Optional.empty() : Optional.of(position), nextMs);
    }

    /** Returns the invitations that were not reported, oldest first. The limit on a peer's invitations bounds them. */
    private static List<InvitationView> invitations(Rows rows, String peer, Query query, long reportedMs) {
        if (Peers.findOrEmpty(rows, peer).getInvitations() == 0) {
            return List.of();
        }
        Blocks blocks = new Blocks(rows, peer);
        return AccessReader.invitations(rows, peer, new Isolation(rows, query.isolated()), "", Integer.MAX_VALUE)
                .stream()
                .filter(invitation -> invitation.atMs() > reportedMs && invitation.atMs() >= query.sinceMs())
                .filter(invitation -> !blocks.stopMentionsBy(invitation.by()))
                .sorted(Comparator.comparingLong(InvitationView::atMs))
                .toList();
    }
}
