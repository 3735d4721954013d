package io.peerlink.integration.torture.client;

import io.peerlink.client.AckMode;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.SubscribeOptions;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Platform;
import io.peerlink.integration.torture.history.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One session of a peer, from attach to close. It records its messages and receipts in the history. */
final class Life implements AutoCloseable {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(60);
    /** Shorter than the default, so that an unsettled request gets OUTCOME_UNKNOWN before the run ends. */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);

    /** The SDK prefers the leader. For this long, a new session can therefore reach only one router, which changes with each session. */
    private static final Duration STEERING = Duration.ofSeconds(2);

    private static final int CREDIT = 200;

    private final Witness witness;
    private final DurableCursor cursor;
    private final SlowDown slowDown;
    private final AtomicReference<@Nullable MessageId> lastPresented = new AtomicReference<>();
    private final PeerLinkClient client;
    private boolean over;

    /** The handler delay of a slow consumer, shared by all peers of the process. */
    static final class SlowDown {
        private volatile long nanos;

        void set(long millis) {
            nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        }

        void delay() {
            if (nanos > 0) {
                LockSupport.parkNanos(nanos);
            }
        }
    }

    /** The state that a peer keeps across its sessions. */
    record PeerState(
            Identity identity, Chronicle chronicle, DurableCursor cursor, SlowDown slowDown, RouterRoles roles) {}

    Life(PeerState peerState, ClientSettings settings, int number) {
        this.witness = new Witness(peerState.chronicle(), settings.runId(), number);
        this.cursor = peerState.cursor();
        this.slowDown = peerState.slowDown();
        List<String> servers = new ArrayList<>(settings.servers());
        Chronicle chronicle = peerState.chronicle();
        Protocol protocol = Protocol.ofPeer(chronicle.peer());
        Collections.rotate(servers, chronicle.peer() + number);
        long start = System.nanoTime();
        Predicate<String> usable =
                address -> address.equals(servers.get(0)) || System.nanoTime() - start > STEERING.toNanos();
        Consumer<String> served = address -> chronicle.route(
                protocol, settings.servers().indexOf(address), peerState.roles().isFollower(address));
        Platform system = Platform.system(RouterTrust.plainText(), false);
        Platform platform = protocol == Protocol.WEBSOCKET
                ? WebSocketChannel.platform(system, settings, usable, served)
                : WebSocketChannel.grpcPlatform(system, usable);
        client = PeerLinkClient.builder()
                .servers(servers)
                .identity(peerState.identity())
                .connectTimeout(CONNECT_LIMIT)
                .requestTimeout(REQUEST_LIMIT)
                .credit(CREDIT)
                .cursorStore(cursor)
                .connectionListener(event -> {
                    witness.onEvent(event);
                    if (event instanceof ConnectionEvent.Attached attached) {
                        served.accept(attached.attachment().address());
                    }
                })
                .errorListener(witness)
                .agent("torture")
                .build(platform);
        client.onReceipt(witness::onReceipt);
        // Alternate the ack modes, which confirm and store the cursor in different orders.
        AckMode mode = number % 2 == 0 ? AckMode.MANUAL : AckMode.AUTO;
        client.subscribe(new SubscribeOptions(mode, false), this::onMessage);
    }

    PeerLinkClient client() {
        return client;
    }

    Witness witness() {
        return witness;
    }

    @Nullable MessageId lastPresented() {
        return lastPresented.get();
    }

    private void onMessage(IncomingMessage message) {
        slowDown.delay();
        synchronized (this) {
            if (over) {
                // The peer's next session may already be receiving this message again.
                throw new IllegalStateException("closed meanwhile");
            }
            witness.presented(message);
            cursor.presented(message.inboxSequence());
        }
        lastPresented.set(message.id());
        witness.confirm(message);
    }

    /** Ends the session. It delivers no message afterwards. */
    @Override
    public void close() {
        synchronized (this) {
            over = true;
        }
        client.close();
    }
}
