package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The client process of {@link ReleasedClient}, which runs it on the release's jars. It prints what it observes. */
final class ReleasedPeer {
    private ReleasedPeer() {}

    /** The argument is the router's address. */
    public static void main(String[] servers) throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        try (PeerLinkClient old = PeerLinkClient.builder()
                .servers(List.of(servers))
                .identity(Identity.generate("old"))
                .build()
                .connect()) {
            old.onReceipt(receipt ->
                    events.add("receipt " + receipt.kind() + " " + receipt.peer() + " " + receipt.conversation()));
            old.subscribe(message -> events.add("message " + message.from() + " " + message.text()));
            old.joinGroup("jobs").join();
            for (String to : List.of("jobs", "new")) {
                for (String text : List.of("good", "bad")) {
                    MessageId id = old.send(OutgoingMessage.text(to, text)).id();
                    System.out.println(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
                    System.out.println("status "
                            + old.status(id).join().recipients().get(0).state());
                }
            }
            // The other peer cancels this job.
            old.joinGroup("paused").join();
            MessageId cancelled =
                    old.send(OutgoingMessage.text("paused", "never")).id();
            System.out.println(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            System.out.println(
                    "status " + old.status(cancelled).join().recipients().get(0).state());
            System.out.println("groups " + old.groups().join());
            old.send(OutgoingMessage.text("new", "your turn"));
            String event;
            do {
                event = String.valueOf(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
                if (!event.startsWith("receipt")) {
                    System.out.println(event);
                }
            } while (!event.equals("message new ping") && !event.equals("null"));
            old.history("new~old", 0, 10)
                    .join()
                    .messages()
                    .forEach(message -> System.out.println("stored [" + message.text() + "]"));
            System.out.println("erased "
                    + old.sendAsync(OutgoingMessage.text("gone", "hello"))
                            .handle((sent, failure) -> ((PeerLinkException) failure).code())
                            .join());
            old.drain(Duration.ofSeconds(10));
        }
    }
}
