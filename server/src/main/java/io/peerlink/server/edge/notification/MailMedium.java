package io.peerlink.server.edge.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.peerlink.server.config.NotificationConfig;
import io.peerlink.state.v1.ContactRecord;
import io.peerlink.statemachine.ContactView;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Sends a user one mail about everything that has stayed unread. */
final class MailMedium implements Medium {
    private static final long AGE_MAX_MS = Duration.ofDays(7).toMillis();

    private final NotificationConfig.Mail config;
    private final Recipients recipients;
    private final Mailer mailer;
    private final Letters letters;
    private final LongSupplier clockMs;

    private final Cache<String, Backoff> retries = Caffeine.newBuilder()
            .expireAfterAccess(Duration.ofHours(2))
            .maximumSize(Agenda.USERS_MAX)
            .executor(Runnable::run)
            .build();

    MailMedium(NotificationConfig.Mail config, Recipients recipients, Mailer mailer, LongSupplier clockMs) {
        this.config = config;
        this.recipients = recipients;
        this.mailer = mailer;
        this.letters = new Letters(config);
        this.clockMs = clockMs;
    }

    @Override
    public long delayMs() {
        return config.unreadAfter().toMillis();
    }

    /** A mail is planned just before its turn, so that it has no message that was read meanwhile. */
    @Override
    public int concurrency() {
        return 1;
    }

    @Override
    public CompletableFuture<Long> visit(String peer, long nowMs) {
        ContactView.Contact contact = recipients.find(peer, nowMs).orElse(null);
        if (contact == null
                || contact.settings().getAddress().isEmpty()
                || contact.settings().getMailOff()
                || !recipients.mayBeMailed(peer, contact, nowMs)) {
            return CompletableFuture.completedFuture(ContactView.NEVER);
        }
        ContactRecord settings = contact.settings();
        Backoff retry = retries.getIfPresent(peer);
        long pausedUntilMs = Math.max(
                settings.getMailedAtMs() + config.interval().toMillis(),
                Math.max(recipients.heldUntilMs(nowMs), retry == null ? 0 : retry.untilMs()));
        if (pausedUntilMs > nowMs) {
            return CompletableFuture.completedFuture(pausedUntilMs);
        }
        long sinceMs = Math.max(settings.getMailSinceMs(), nowMs - AGE_MAX_MS);
        Recipients.Due due =
                recipients.due(peer, contact, new Recipients.Window(true, sinceMs, delayMs(), Set.of()), nowMs);
        if (due.notices().isEmpty()) {
            return due.log(false).thenApply(_ -> due.nextMs());
        }
        long relayPausedUntilMs = mailer.admit(nowMs);
        if (relayPausedUntilMs != 0) {
            return CompletableFuture.completedFuture(relayPausedUntilMs);
        }
        String address = settings.getAddress();
        return recipients
                .keys()
                .get()
                .thenCompose(keys -> mailer.send(
                        peer,
                        letters.unread(
                                address,
                                due.notices(),
                                MailCodes.unsubscribe(keys, peer, address),
                                Keys.mac(keys, "mail", due.identity())
                                        .toString()
                                        .substring(0, 32))))
                .thenCompose(answer -> settle(peer, address, due, answer));
    }

    private CompletableFuture<Long> settle(String peer, String address, Recipients.Due due, Relay.Answer answer) {
        if (answer.result() == Tally.Result.FAILED) {
            Backoff retry = retries.get(peer, _ -> new Backoff(Duration.ofMinutes(15)));
            return CompletableFuture.completedFuture(retry.failed(clockMs.getAsLong(), Duration.ZERO));
        }
        retries.invalidate(peer);
        return answer.result() == Tally.Result.SENT
                ? due.log(true).thenApply(_ -> due.nextMs())
                : recipients.changes().stopMail(peer, address).thenApply(_ -> ContactView.NEVER);
    }
}
