package io.peerlink.server.edge.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.PushSubscription;
import io.peerlink.statemachine.ContactView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Pushes what has stayed unread to all of a user's subscribed devices. */
final class PushMedium implements Medium {
    private static final long UNREAD_MS = 5_000;
    /** The longest time for which the use of another device postpones a push. */
    private static final long UNREAD_WHILE_ACTIVE_MS = Duration.ofMinutes(2).toMillis();
    /** The time between two pushes about one conversation. */
    private static final long SPACING_MS = 30_000;
    /** Once one device has a push, the others get this long. */
    private static final long STRAGGLERS_MS = 60_000;

    private static final int SEPARATE_MAX = 3;
    private static final String SUMMARY = "summary";
    private static final int CONCURRENCY = 32;

    private final Recipients recipients;
    private final PushSender sender;
    private final Activity activity;
    private final LongSupplier clockMs;

    private final Cache<String, Recent> recents = Caffeine.newBuilder()
            .expireAfterAccess(Duration.ofHours(2))
            .maximumSize(Agenda.USERS_MAX)
            .executor(Runnable::run)
            .build();

    /** What the leader remembers of a user's last pushes. The user's visits do not overlap. */
    private static final class Recent {
        private final Backoff retries = new Backoff(Duration.ofMinutes(5));
        /** The end of each conversation's spacing. */
        private final Map<String, Long> heldUntilMs = new HashMap<>();
        /** The pairs of an endpoint and a tag that have a final answer since the position was last logged. */
        private final Set<List<String>> answered = ConcurrentHashMap.newKeySet();

        private final Set<String> failedEndpoints = ConcurrentHashMap.newKeySet();
        /** When a push service first accepted one of these. */
        private volatile long acceptedMs = ContactView.NEVER;

        private long nextReleaseMs() {
            return heldUntilMs.values().stream().min(Long::compare).orElse(ContactView.NEVER);
        }
    }

    PushMedium(Recipients recipients, PushSender sender, Activity activity, LongSupplier clockMs) {
        this.recipients = recipients;
        this.sender = sender;
        this.activity = activity;
        this.clockMs = clockMs;
    }

    @Override
    public long delayMs() {
        return UNREAD_MS;
    }

    @Override
    public int concurrency() {
        return CONCURRENCY;
    }

    @Override
    public CompletableFuture<Long> visit(String peer, long nowMs) {
        ContactView.Contact contact = recipients.find(peer, nowMs).orElse(null);
        List<PushSubscription> devices = contact == null
                ? List.of()
                : contact.devices().values().stream()
                        .filter(device -> sender.allows(device.getEndpoint()))
                        .toList();
        if (contact == null || devices.isEmpty()) {
            return CompletableFuture.completedFuture(ContactView.NEVER);
        }
        Recent recent = Objects.requireNonNullElseGet(recents.getIfPresent(peer), Recent::new);
        recent.heldUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        long pausedUntilMs = LongStream.of(
                        recipients.heldUntilMs(nowMs),
                        contact.settings().hasQuiet()
                                ? QuietTimes.endMs(contact.settings().getQuiet(), nowMs)
                                : 0,
                        recent.heldUntilMs.getOrDefault(SUMMARY, 0L))
                .max()
                .orElseThrow();
        if (pausedUntilMs > nowMs) {
            return CompletableFuture.completedFuture(pausedUntilMs);
        }

        long activeUntilMs = activity.untilMs(peer);
        boolean isActive = activeUntilMs > nowMs;
        long subscribedMs =
                devices.stream().mapToLong(PushSubscription::getSinceMs).min().orElseThrow();
        Recipients.Due due = recipients.due(
                peer,
                contact,
                new Recipients.Window(
                        false,
                        Math.max(subscribedMs, nowMs - PushSender.TTL.toMillis()),
                        isActive ? UNREAD_WHILE_ACTIVE_MS : UNREAD_MS,
                        Set.copyOf(recent.heldUntilMs.keySet())),
                nowMs);
        long nextMs =
                isActive && due.nextMs() != ContactView.NEVER ? Math.min(due.nextMs(), activeUntilMs) : due.nextMs();
        List<Notice> notices = summarized(due.notices());
        if (notices.isEmpty()) {
            return finish(due, recent, notices, nextMs);
        }
        recents.put(peer, recent);
        NotificationKeysRecord keys = recipients.keys().stored().orElseThrow();
        List<CompletableFuture<Long>> attempts = devices.stream()
                .map(device -> push(keys, peer, device, notices, recent, nowMs))
                .toList();
        return earliest(attempts).thenCompose(retryMs -> {
            long giveUpMs =
                    recent.acceptedMs == ContactView.NEVER ? ContactView.NEVER : recent.acceptedMs + STRAGGLERS_MS;
            return retryMs == ContactView.NEVER || giveUpMs <= nowMs
                    ? finish(due, recent, notices, nextMs)
                    : CompletableFuture.completedFuture(Math.min(retryMs, giveUpMs));
        });
    }

    private static List<Notice> summarized(List<Notice> notices) {
        if (notices.size() <= SEPARATE_MAX) {
            return notices;
        }
        String first = notices.getFirst().title();
        return List.of(new Notice(
                SUMMARY, "New messages in " + notices.size() + " conversations", first + ", and others", "/"));
    }

    /** Returns when to try again, or never if the device has answered all notices. */
    private CompletableFuture<Long> push(
            NotificationKeysRecord keys,
            String peer,
            PushSubscription device,
            List<Notice> notices,
            Recent recent,
            long nowMs) {
        List<Notice> open = notices.stream()
                .filter(notice -> !recent.answered.contains(List.of(device.getEndpoint(), notice.tag())))
                .toList();
        if (open.isEmpty()) {
            return CompletableFuture.completedFuture(ContactView.NEVER);
        }
        // A device whose push has failed waits, and does not hold back the user's other devices.
        long waitsUntilMs = recent.failedEndpoints.contains(device.getEndpoint()) && recent.retries.untilMs() > nowMs
                ? recent.retries.untilMs()
                : sender.admit(device, nowMs);
        if (waitsUntilMs != 0) {
            return CompletableFuture.completedFuture(waitsUntilMs);
        }
        return earliest(open.stream()
                .map(notice -> new PushSender.Push(keys, peer, device, notice))
                .map(push -> sender.send(push).thenCompose(answer -> settle(push, answer, recent)))
                .toList());
    }

    private CompletableFuture<Long> settle(PushSender.Push push, PushSender.Answer answer, Recent recent) {
        String endpoint = push.device().getEndpoint();
        long nowMs = clockMs.getAsLong();
        if (answer.result() == Tally.Result.FAILED) {
            recent.failedEndpoints.add(endpoint);
            return CompletableFuture.completedFuture(
                    recent.retries.failed(nowMs, answer.response().retryAfter()));
        }
        recent.answered.add(List.of(endpoint, push.notice().tag()));
        if (answer.result() == Tally.Result.SENT) {
            recent.acceptedMs = Math.min(recent.acceptedMs, nowMs);
        }
        return answer.result() == Tally.Result.GONE
                ? recipients.changes().dropEndpoint(push.peer(), endpoint).thenApply(_ -> ContactView.NEVER)
                : CompletableFuture.completedFuture(ContactView.NEVER);
    }

    private static CompletableFuture<Long> earliest(List<CompletableFuture<Long>> times) {
        return times.stream()
                .reduce(
                        CompletableFuture.completedFuture(ContactView.NEVER),
                        (one, other) -> one.thenCombine(other, Math::min));
    }

    private CompletableFuture<Long> finish(Recipients.Due due, Recent recent, List<Notice> sent, long nextMs) {
        return due.log(false).thenApply(_ -> {
            sent.forEach(notice -> recent.heldUntilMs.put(notice.tag(), clockMs.getAsLong() + SPACING_MS));
            recent.answered.clear();
            recent.failedEndpoints.clear();
            recent.acceptedMs = ContactView.NEVER;
            recent.retries.succeeded();
            return Math.min(nextMs, recent.nextReleaseMs());
        });
    }
}
