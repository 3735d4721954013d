package io.peerlink.integration.torture.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives a peer's inbox by long poll, and confirms each page before it reads the next.
 *
 * <p>It passes no {@code after} cursor and removes no duplicates, except for the messages that an earlier process recorded. The
 * checker therefore sees any confirmed item that a router delivers again.
 */
final class HttpInbox {
    private static final Duration AWAY_PAUSE = Duration.ofMillis(10);
    private static final int CURSOR_RADIX = 36;
    private static final int CURSOR_SEQUENCE_FIELD = 2;

    private final HttpApi api;
    private final Supplier<Witness> witness;
    private final Life.SlowDown slowDown;
    private final long presentedBeforeRestart;
    /** Held from the poll for a page until that page is confirmed. */
    private final Lock page = new ReentrantLock(true);

    private volatile boolean away;
    private volatile @Nullable MessageId lastConfirmed;

    HttpInbox(HttpApi api, Supplier<Witness> witness, Life.SlowDown slowDown, long presentedBeforeRestart) {
        this.api = api;
        this.witness = witness;
        this.slowDown = slowDown;
        this.presentedBeforeRestart = presentedBeforeRestart;
    }

    /**
     * Starts the receiving thread. If it fails, the process ends, which fails the run. After CLUSTER_CHANGED, which the checker reports,
     * the peers keep sending instead. Their sequences then show which messages the routers have lost.
     */
    void start(String name) {
        Thread thread = new Thread(this::run, "inbox-" + name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, error) -> {
            System.err.println(failed.getName() + " failed: " + error);
            if (!(error instanceof PeerLinkException refusal && refusal.code() == ErrorCode.CLUSTER_CHANGED)) {
                Runtime.getRuntime().halt(1);
            }
        });
        thread.start();
    }

    /** Suspends or resumes polling. A poll in progress still completes. */
    void setAway(boolean value) {
        away = value;
    }

    @Nullable MessageId lastConfirmed() {
        return lastConfirmed;
    }

    /** Reads a page without waiting, and returns whether it was empty. */
    boolean isEmpty() {
        return receive("0s");
    }

    private void run() {
        while (true) {
            if (away) {
                LockSupport.parkNanos(AWAY_PAUSE.toNanos());
            } else {
                receive("1s");
            }
        }
    }

    /** Handles and confirms one page, and returns whether it was empty. */
    private boolean receive(String wait) {
        page.lock();
        try {
            JsonObject response = untilAvailable(() -> api.get("/v1/inbox?limit=200&wait=" + wait));
            if (response.getAsJsonArray("items").isEmpty()) {
                return true;
            }
            MessageId last = lastConfirmed;
            for (JsonElement element : response.getAsJsonArray("items")) {
                JsonObject item = element.getAsJsonObject();
                String type = item.get("type").getAsString();
                if (type.equals("received")) {
                    present(item);
                    last = HttpApi.id(item);
                } else if (!type.equals("gap")) {
                    // A gap needs no record, because the checker reports the missing messages as lost.
                    witness.get().onReceipt(receipt(type, item));
                }
            }
            String ack = "{\"cursor\":" + response.get("cursor") + "}";
            untilAvailable(() -> api.postIdempotent("/v1/inbox/ack", ack));
            lastConfirmed = last;
            return false;
        } finally {
            page.unlock();
        }
    }

    private JsonObject untilAvailable(Supplier<HttpApi.Result> request) {
        HttpApi.Result result = request.get();
        while (result.refusal().equals(Optional.of(ErrorCode.UNAVAILABLE))) {
            result = request.get();
        }
        result.refusal().ifPresent(code -> witness.get().inboxRefused(code));
        return result.require();
    }

    private void present(JsonObject item) {
        // Applications treat a cursor as opaque. This test parses it, because a history record has room only for its
        // inbox sequence.
        String[] cursor = item.get("cursor").getAsString().split("-", -1);
        long sequence = Long.parseLong(cursor[CURSOR_SEQUENCE_FIELD], CURSOR_RADIX);
        if (sequence > presentedBeforeRestart) {
            slowDown.delay();
            witness.get().presented(HttpApi.id(item), item.get("sender").getAsString(), HttpApi.body(item), sequence);
        }
    }

    private static Receipt receipt(String type, JsonObject item) {
        MessageId last = HttpApi.id(item);
        MessageId first =
                item.has("first_id") ? MessageId.parse(item.get("first_id").getAsString()) : last;
        return new Receipt(
                Receipt.Kind.valueOf(type.toUpperCase(Locale.ROOT)),
                item.get("peer").getAsString(),
                last.conversation(),
                first.sequence(),
                last.sequence(),
                Instant.parse(item.get("at").getAsString()),
                Optional.empty(),
                false);
    }
}
