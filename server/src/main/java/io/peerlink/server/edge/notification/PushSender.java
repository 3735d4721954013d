package io.peerlink.server.edge.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.gson.JsonObject;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.edge.webhook.Destination;
import io.peerlink.server.edge.webhook.GuardedPoster;
import io.peerlink.server.edge.webhook.PostResult;
import io.peerlink.state.v1.NotificationKeysRecord;
import io.peerlink.state.v1.PushSubscription;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Sends single pushes, and tracks the health of each push service. It encrypts on a thread of its own. Thread-safe. */
final class PushSender implements AutoCloseable {
    /** A push service drops a push that it cannot deliver in this time. */
    static final Duration TTL = Duration.ofDays(1);

    /** Apple asks for at most one new proof an hour. */
    private static final Duration PROOF_LIFETIME = Duration.ofHours(12);

    private static final int SERVICES_MAX = 1_000;
    /** Its Base64 form has the 32 characters that RFC 8030 allows. */
    private static final int TOPIC_BYTES = 24;

    private final ExecutorService encryption = Executors.newSingleThreadExecutor(task -> new Thread(task, "push"));
    private final GuardedPoster poster;
    private final Duration timeout;
    private final ClusterTime clock;

    private final Cache<String, Health> services = Caffeine.newBuilder()
            .expireAfterAccess(TTL)
            .maximumSize(SERVICES_MAX)
            .executor(Runnable::run)
            .build();
    private final Cache<List<String>, String> proofs = Caffeine.newBuilder()
            .expireAfterWrite(PROOF_LIFETIME.dividedBy(2))
            .maximumSize(SERVICES_MAX)
            .executor(Runnable::run)
            .build();
    private final Tally tally = new Tally(services.asMap()::values);

    /** One push to one device. */
    record Push(NotificationKeysRecord keys, String peer, PushSubscription device, Notice notice) {}

    record Answer(Tally.Result result, PostResult response) {}

    PushSender(GuardedPoster poster, Duration timeout, ClusterTime clock) {
        this.poster = poster;
        this.timeout = timeout;
        this.clock = clock;
    }

    Tally tally() {
        return tally;
    }

    boolean allows(String endpoint) {
        return poster.allowed(endpoint).isPresent();
    }

    /** As {@link Health#admit}, for the device's push service. */
    long admit(PushSubscription device, long nowMs) {
        return health(device).admit(nowMs);
    }

    private Health health(PushSubscription device) {
        return services.get(origin(device.getEndpoint()), origin -> new Health("the push service " + origin));
    }

    private static String origin(String url) {
        return Destination.parse(url).orElseThrow().origin();
    }

    CompletableFuture<Answer> send(Push push) {
        Notice notice = push.notice();
        Notice shorter = new Notice(notice.tag(), notice.title(), "", notice.path());
        return post(push, notice)
                .thenCompose(response ->
                        response.status() == 413 ? post(push, shorter) : CompletableFuture.completedFuture(response))
                .thenApply(response -> new Answer(tally.add(judge(push, response)), response));
    }

    private CompletableFuture<PostResult> post(Push push, Notice notice) {
        return CompletableFuture.supplyAsync(() -> WebPush.encrypt(push.device(), payload(push, notice)), encryption)
                .thenCompose(body -> poster.post(push.device().getEndpoint(), headers(push), body, timeout));
    }

    /** Declarative Web Push. Safari shows it without the service worker. */
    private static String payload(Push push, Notice notice) {
        JsonObject data = new JsonObject();
        data.addProperty("user", push.peer());
        data.addProperty("address", push.device().getAppUrl() + "#" + notice.path());
        JsonObject notification = new JsonObject();
        notification.addProperty("title", notice.title());
        notification.addProperty("body", notice.text());
        notification.add("navigate", data.get("address"));
        notification.addProperty("tag", notice.tag());
        notification.add("data", data);
        JsonObject payload = new JsonObject();
        payload.addProperty("web_push", 8030);
        payload.add("notification", notification);
        return payload.toString();
    }

    private Map<String, String> headers(Push push) {
        String service = origin(push.device().getEndpoint());
        String sender = origin(push.device().getAppUrl());
        Instant expiry = Instant.ofEpochMilli(clock.realMillis()).plus(PROOF_LIFETIME);
        // The push service keeps only the last push of a topic, and learns nothing from its name.
        byte[] topic =
                Keys.mac(push.keys(), "topic", push.peer(), push.notice().tag()).asBytes();
        return Map.of(
                "Authorization",
                proofs.get(List.of(service, sender), _ -> WebPush.authorization(push.keys(), service, sender, expiry)),
                "Content-Type",
                "application/octet-stream",
                "Content-Encoding",
                "aes128gcm",
                "TTL",
                Long.toString(TTL.toSeconds()),
                "Urgency",
                "high",
                "Topic",
                Base64.getUrlEncoder().encodeToString(Arrays.copyOf(topic, TOPIC_BYTES)));
    }

    private Tally.Result judge(Push push, PostResult response) {
        Health health = health(push.device());
        int status = response.status();
        if (response.succeeded() || status == 404 || status == 410) {
            health.succeeded();
            return response.succeeded() ? Tally.Result.SENT : Tally.Result.GONE;
        }
        if (status == 0 || status == 408 || status == 429 || status >= 500) {
            health.failed(push.peer(), response.error(), clock.millis(), response.retryAfter());
            return Tally.Result.FAILED;
        }
        health.refused(response.error());
        return Tally.Result.REFUSED;
    }

    @Override
    public void close() {
        encryption.shutdownNow();
    }
}
