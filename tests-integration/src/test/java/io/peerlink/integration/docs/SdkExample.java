package io.peerlink.integration.docs;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.identity.Identity;
import java.nio.file.Path;

/** The quick start's SDK example. A test runs it, and checks that the page shows exactly this. */
public final class SdkExample {
    private SdkExample() {}

    public static void run(Path keys, String... servers) {
        // [example]
        Identity aliceKey = Identity.loadOrCreate(keys, "alice");
        Identity bobKey = Identity.loadOrCreate(keys, "bob");
        try (PeerLinkClient alice = PeerLinkClient.builder()
                        .servers(servers)
                        .identity(aliceKey)
                        .exactStates()
                        .build()
                        .connect();
                PeerLinkClient bob = PeerLinkClient.builder()
                        .servers(servers)
                        .identity(bobKey)
                        .exactStates()
                        .build()
                        .connect()) {
            alice.subscribeToReceipts(); // receipts only; messages sent to alice stay in her inbox
            SendReceipt sent = alice.send(OutgoingMessage.text("bob", "Hello Bob!")); // on a majority of disks
            bob.subscribe(message -> System.out.println(message.from() + " : " + message.text())); // confirms on return

            alice.track(sent.id()).delivered("bob").join();
            System.out.println(alice.status(sent.id()).join()); // bob: DELIVERED, and when
        }
        // [example]
    }
}
