package io.peerlink.integration.soak.load;

import io.peerlink.client.ChatListener;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An application's user logs in, chats directly and in managed groups, is suspended, and is erased. */
final class UserScenario {
    private final Residents residents;
    private final long round;
    private final Actor backEnd;
    private final Actor agent;

    UserScenario(Residents residents, long round) {
        this.residents = residents;
        this.round = round;
        backEnd = residents.backEnd().at(residents.router(round + 1));
        agent = residents.agent().at(residents.router(round + 2));
    }

    void run() {
        Actor user = residents.logIn("user-" + round, round);
        String account = Residents.ISSUER + "/users/" + user.name();
        String order = "order-" + round;
        try {
            backEnd.put(
                    Residents.ISSUER + "/groups/" + order,
                    Map.of("members", List.of(user.name(), agent.name()), "title", "Order", "retention", "15s"));
            residents.census().addManagedGroup(order, backEnd, user, agent);
            try (PeerLinkClient session = residents.connect(user)) {
                session.subscribe(message -> {});
                session.chat().watch(List.of(agent.name()), new ChatListener() {});
                session.send(OutgoingMessage.text(order, "hello"));
                talk(user, agent.name(), user.name());
                talk(user, order, order);
                session.chat().conversations("", 10).join();
            }
            visitLobby(user);
            // The user is offline now, so the issuer's webhook reports this message.
            backEnd.send(order);
            user.schedule(agent.name(), "1h");
            Pause.of(Duration.ofSeconds(2));
            backEnd.put(account, Map.of("suspended", true));
            if (round % 2 == 0) {
                backEnd.put(account, Map.of("suspended", false));
            }
        } finally {
            List<String> ending = List.of(account, "groups/" + order);
            backEnd.delete(ending.get((int) (round % 2)));
            backEnd.delete(ending.get((int) ((round + 1) % 2)));
        }
    }

    /** Nobody undoes the reactions and the mutes. They must end with the user or the group. */
    private void talk(Actor user, String forUser, String forAgent) {
        user.post("conversations/" + forUser + "/typing", Map.of());
        long question = user.send(forUser);
        long answer = agent.send(forAgent);
        user.call("PATCH", Actor.message(forUser, question), "a corrected and longer text ".repeat(10));
        user.put(Actor.message(forUser, answer) + "/reactions/up");
        agent.put(Actor.message(forAgent, question) + "/reactions/seen");
        agent.markRead(forAgent, question);
        user.markRead(forUser, answer);
        user.delete(Actor.message(forUser, user.send(forUser)));
        user.get("conversations/" + forUser + "/messages?states=true");
        user.put("conversations/" + forUser + "/mute", Map.of());
        agent.put("conversations/" + forAgent + "/mute", Map.of());
    }

    private void visitLobby(Actor user) {
        backEnd.put(Residents.ISSUER + "/groups/" + Residents.LOBBY, Map.of("members", List.of(user.name())));
        residents.census().addMembers(Residents.LOBBY, user);
        long greeting = user.send(Residents.LOBBY);
        agent.put(Actor.message(Residents.LOBBY, greeting) + "/reactions/welcome");
        user.markRead(Residents.LOBBY, greeting);
        if (round % 3 == 0) {
            user.post("groups/" + Residents.LOBBY + "/leave");
        }
    }
}
