package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Receipt;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The client process of {@link RollingUpgrade}, which runs it on the release's jars.
 *
 * <p>It sends numbered messages until its standard input has a byte. It exits with 0 if every message was acknowledged, handled once and in
 * order, and reported as delivered.
 */
final class UpgradeLoad {
    private static final long SEND_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final String PADDING = " ".repeat(1_000);
    private static final Duration LOAD_MAX = Duration.ofMinutes(15);

    private UpgradeLoad() {}

    /** The arguments are the routers' client addresses. */
    public static void main(String[] servers) throws Exception {
        Queue<String> faults = new ConcurrentLinkedQueue<>();
        AtomicLong handled = new AtomicLong();
        AtomicLong delivered = new AtomicLong();
        long sent = 0;
        try (PeerLinkClient sender = connect("sender", servers);
                PeerLinkClient receiver = connect("receiver", servers)) {
            receiver.subscribe(message -> {
                long expected = handled.getAndIncrement();
                if (!message.text().equals(expected + PADDING)) {
                    faults.add("expected message " + expected + ", got "
                            + message.text().strip());
                }
            });
            sender.onReceipt(receipt -> {
                if (receipt.kind() == Receipt.Kind.DELIVERED) {
                    delivered.addAndGet(receipt.upToSequence() - receipt.fromSequence() + 1);
                }
            });
            sender.subscribeToReceipts();
            long loadEnd = System.nanoTime() + LOAD_MAX.toNanos();
            while (System.in.available() == 0 && System.nanoTime() - loadEnd < 0) {
                sender.sendAsync(OutgoingMessage.text("receiver", sent++ + PADDING))
                        .whenComplete((receipt, failure) -> {
                            if (failure != null) {
                                faults.add("a send failed: " + failure);
                            }
                        });
                LockSupport.parkNanos(SEND_INTERVAL_NANOS);
            }
            long settleEnd = System.nanoTime() + PATIENCE.toNanos();
            while (delivered.get() < sent && System.nanoTime() - settleEnd < 0) {
                LockSupport.parkNanos(SEND_INTERVAL_NANOS);
            }
            sender.drain(PATIENCE);
        }
        faults.stream().limit(10).forEach(System.out::println);
        System.out.println(sent + " sent, " + handled + " handled, " + delivered + " reported as delivered, "
                + faults.size() + " faults");
        System.exit(faults.isEmpty() && sent > 0 && handled.get() == sent && delivered.get() == sent ? 0 : 1);
    }

    private static PeerLinkClient connect(String name, String[] servers) {
        return PeerLinkClient.builder()
                .servers(List.of(servers))
                .identity(Identity.generate(name))
                .connectTimeout(PATIENCE)
                .build()
                .connect();
    }
}
