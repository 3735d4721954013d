package io.peerlink.server.edge.notification;

import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.ContactView;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reads who can be notified and what is due for them, and logs what was sent. Thread-safe, but do not call it on an event loop. */
final class Recipients {
    private static final long HOLD_POLL_MS = 60_000;

    private final LinearizableReads reads;
    private final ContactChanges changes;
    private final Keys keys;
    private final Set<String> communities;
    private final Set<String> isolated;
    private final Set<String> signingInByMail;

    /** As in {@link ContactView.Query}. */
    record Window(boolean byMail, long sinceMs, long afterMs, Set<String> held) {}

    /** The notices that are due for a user. */
    final class Due {
        private final String peer;
        private final boolean byMail;
        private final ContactView.Plan plan;
        private final List<Notice> notices;

        private Due(String peer, boolean byMail, ContactView.Plan plan, List<Notice> notices) {
            this.peer = peer;
            this.byMail = byMail;
            this.plan = plan;
            this.notices = notices;
        }

        List<Notice> notices() {
            return notices;
        }

        long nextMs() {
            return plan.nextMs();
        }

        /** Returns a text that is equal if another leader plans the same. */
        String identity() {
            return peer + " "
                    + plan.position()
                            .map(position -> HexFormat.of().formatHex(position.toByteArray()))
                            .orElse("");
        }

        /** Records that these notices need no further attempt. */
        CompletableFuture<?> log(boolean mailed) {
            return plan.position()
                    .<CompletableFuture<?>>map(position -> changes.progress(peer, byMail, position, mailed))
                    .orElseGet(() -> CompletableFuture.completedFuture(null));
        }
    }

    Recipients(ServerConfig config, LinearizableReads reads, ContactChanges changes, Keys keys) {
        List<Issuer> issuers = config.access().issuers();
        this.reads = reads;
        this.changes = changes;
        this.keys = keys;
        this.communities = issuers.stream()
                .filter(issuer -> issuer.signIn().isPresent())
                .map(Issuer::name)
                .collect(Collectors.toUnmodifiableSet());
        this.isolated = Issuer.isolated(issuers);
        this.signingInByMail = issuers.stream()
                .filter(config.notifications()::signsInByMail)
                .map(Issuer::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    ContactChanges changes() {
        return changes;
    }

    Keys keys() {
        return keys;
    }

    /** Returns empty unless the user could sign in and read its messages now. */
    Optional<ContactView.Contact> find(String peer, long nowMs) {
        return Optional.of(reads.read(view -> view.contacts().of(peer, nowMs)))
                .filter(contact -> communities.contains(contact.issuer()));
    }

    /** A mailbox that cannot sign in gets no excerpts once the user's sign-ins have ended, for example after its provider disabled it. */
    boolean mayBeMailed(String peer, ContactView.Contact contact, long nowMs) {
        return signingInByMail.contains(contact.issuer())
                || reads.read(view -> view.contacts().isSignedIn(peer, nowMs));
    }

    /** Returns when to look again if a restore's hold is on, and otherwise 0. */
    long heldUntilMs(long nowMs) {
        return reads.read(view -> view.contacts().isOnHold()) ? nowMs + HOLD_POLL_MS : 0;
    }

    Due due(String peer, ContactView.Contact contact, Window window, long nowMs) {
        ContactView.Query query =
                new ContactView.Query(window.byMail(), window.sinceMs(), window.afterMs(), window.held(), isolated);
        return reads.read(view -> {
            ContactView.Plan plan = view.contacts().plan(peer, query, nowMs);
            Notices words = new Notices(
                    view.seenBy(peer, isolated), peer, contact.settings().getHideExcerpts());
            return new Due(peer, window.byMail(), plan, words.of(plan));
        });
    }
}
