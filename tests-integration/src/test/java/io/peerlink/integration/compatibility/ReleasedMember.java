package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A member of a managed group, which {@link ReleasedClient} runs on the release's jars. It prints what it observes. */
final class ReleasedMember {
    private ReleasedMember() {}

    /** The arguments are the router's address, the peer's name, the group, whether the release lists conversations, and optionally a JWT. */
    public static void main(String[] arguments) throws Exception {
        String name = arguments[1];
        String group = arguments[2];
        boolean hasJwt = arguments.length > 4;
        ClientBuilder builder = PeerLinkClient.builder().servers(List.of(arguments[0]));
        builder = hasJwt ? builder.jwt(name, () -> arguments[4]) : builder.identity(Identity.generate(name));
        try (PeerLinkClient old = builder.build().connect()) {
            BlockingQueue<String> events = new LinkedBlockingQueue<>();
            old.onReceipt(receipt -> events.add("receipt " + receipt.kind() + " " + receipt.peer()));
            old.subscribe(message -> events.add("message " + message.from() + " " + message.text()));
            System.out.println("started");
            if (!hasJwt) {
                while (old.invitations().join().isEmpty()) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
                old.joinGroup(old.invitations().join().get(0).group()).join();
            }
            System.out.println(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            System.out.println(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            MessageId id = old.send(OutgoingMessage.text(group, "thanks")).id();
            System.out.println(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            old.status(id)
                    .join()
                    .recipients()
                    .forEach(recipient -> System.out.println("status " + recipient.peer() + " " + recipient.state()));
            System.out.println("groups " + old.groups().join());
            old.members(group)
                    .join()
                    .forEach(member -> System.out.println("member " + member.peer() + " " + member.role()));
            old.history(group, 0, 10)
                    .join()
                    .messages()
                    .forEach(message -> System.out.println("stored " + message.text()));
            if (Boolean.parseBoolean(arguments[3])) {
                printConversations(old);
            }
            old.markRead(group).join();
            old.drain(Duration.ofSeconds(10));
        }
    }

    private static void printConversations(PeerLinkClient old) {
        for (var conversation : old.chat().conversations("", 10).join().items()) {
            System.out.println("conversation " + conversation.name());
        }
    }
}
