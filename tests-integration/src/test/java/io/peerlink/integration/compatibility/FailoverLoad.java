package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client process of {@link ReleasedClient}, which runs it on the release's jars. It attaches one peer to each given router, and sends
 * until its standard input has a byte. It exits with 0 if no peer was disconnected and each message arrived once and in order.
 */
final class FailoverLoad {

    private FailoverLoad() {}

    /** The arguments are the client addresses of two routers. */
    public static void main(String[] servers) throws Exception {
        Queue<String> faults = new ConcurrentLinkedQueue<>();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        try (PeerLinkClient sender = connect("sender", servers[0], faults);
                PeerLinkClient receiver = connect("receiver", servers[1], faults)) {
            receiver.subscribe(message -> received.add(message.text()));
            System.out.println("started");
            boolean last = false;
            for (int number = 0; !last; number++) {
                last = System.in.available() > 0;
                sender.send(OutgoingMessage.text("receiver", String.valueOf(number)));
                String text = received.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                if (!String.valueOf(number).equals(text)) {
                    faults.add("expected message " + number + ", got " + text);
                }
            }
        }
        faults.stream().limit(10).forEach(System.out::println);
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private static PeerLinkClient connect(String name, String server, Queue<String> faults) {
        AtomicInteger attaches = new AtomicInteger();
        return PeerLinkClient.builder()
                .servers(List.of(server))
                .identity(Identity.generate(name))
                .connectTimeout(PATIENCE)
                .connectionListener(event -> {
                    if (event instanceof ConnectionEvent.Lost
                            || (event instanceof ConnectionEvent.Attached && attaches.incrementAndGet() > 1)) {
                        faults.add(name + ": " + event);
                    }
                })
                .build()
                .connect();
    }
}
