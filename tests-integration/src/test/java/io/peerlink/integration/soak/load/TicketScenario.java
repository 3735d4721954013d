package io.peerlink.integration.soak.load;

import static org.awaitility.Awaitility.await;

import io.peerlink.client.ImportedMessage;
import io.peerlink.client.MessageStream;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A back end imports a ticket's history, an agent streams an answer into it, and the back end's follower sees both. */
final class TicketScenario {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int IMPORTED = 10;
    private static final List<String> CHUNKS = List.of("The parcel ", "arrives ", "today.");

    private final Residents residents;
    private final long round;
    private final Actor backEnd;

    TicketScenario(Residents residents, long round) {
        this.residents = residents;
        this.round = round;
        backEnd = residents.backEnd().at(residents.router(round + 3));
    }

    void run() {
        Actor customer = residents.logIn("customer-" + round, round + 1);
        String ticket = "ticket-" + round;
        try {
            String group = Residents.ISSUER + "/groups/" + ticket;
            backEnd.put(group, Map.of("history", "shared"));
            residents.census().addManagedGroup(ticket, backEnd, customer, residents.agent());
            importHistory(ticket, customer);
            backEnd.put(
                    group,
                    Map.of("members", List.of(customer.name(), residents.agent().name())));
            streamAnswer(ticket);
            await("the follower sees the answer in " + ticket)
                    .atMost(LIMIT)
                    .until(() -> residents.lastFollowedText(ticket).equals(String.join("", CHUNKS)));
            backEnd.get(Residents.ISSUER + "/changes?limit=10");
        } finally {
            backEnd.delete("groups/" + ticket);
            backEnd.delete(Residents.ISSUER + "/users/" + customer.name());
        }
    }

    private void importHistory(String ticket, Actor customer) {
        Instant start = Instant.now().minus(Duration.ofDays(400));
        List<ImportedMessage> history = IntStream.range(0, IMPORTED)
                .mapToObj(i -> ImportedMessage.text(
                        (i % 2 == 0 ? customer : residents.agent()).name(), start.plusSeconds(i), "an old line " + i))
                .toList();
        residents.backEndCalls().importMessages(ticket, 0, history).join();
    }

    private void streamAnswer(String ticket) {
        try (PeerLinkClient agent = residents.connect(residents.agent().at(residents.router(round)));
                MessageStream answer = agent.openStream(OutgoingMessage.text(ticket, ""))) {
            for (String chunk : CHUNKS) {
                answer.append(chunk);
                Pause.of(Duration.ofMillis(300));
            }
            answer.finish().join();
        }
    }
}
