package io.peerlink.integration.soak.load;

import static org.awaitility.Awaitility.await;

import io.peerlink.client.ChannelWatch;
import io.peerlink.client.ChatListener;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A member signs in, watches channels, writes threads with mentions in each kind of room, and is erased. */
final class CommunityScenario {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Residents residents;
    private final long round;
    private final Actor backEnd;
    private final Actor agent;

    CommunityScenario(Residents residents, long round) {
        this.residents = residents;
        this.round = round;
        backEnd = residents.backEnd().at(residents.router(round));
        agent = residents.agent().at(residents.router(round + 1));
    }

    void run() {
        Actor member = residents.logIn("member-" + round, round + 2);
        String topic = "topic-" + round;
        String pair = "pair-" + round;
        try {
            signIn(member);
            create(topic, "channel", member);
            create(pair, "pair", member);
            backEnd.put(Residents.ISSUER + "/groups/" + Residents.TOWN, Map.of("members", List.of(member.name())));
            residents.census().addMembers(Residents.TOWN, member);
            try (PeerLinkClient session = residents.connect(member)) {
                session.chat().watch(List.of(), new ChatListener() {});
                discussWhileWatching(session, member, topic).close();
                // This watch ends with the session.
                discussWhileWatching(session, member, Residents.TOWN);
                discuss(member, pair);
            }
            member.put("blocked/" + agent.name());
            if (round % 3 == 0) {
                member.post("groups/" + Residents.TOWN + "/leave");
            }
            // The issuer's webhook reports the unread mentions meanwhile.
            Pause.of(Duration.ofSeconds(2));
        } finally {
            List<String> ending =
                    List.of(Residents.ISSUER + "/users/" + member.name(), "groups/" + topic, "groups/" + pair);
            for (int step = 0; step < ending.size(); step++) {
                backEnd.delete(ending.get((int) ((round + step) % ending.size())));
            }
        }
    }

    /** The sign-in and the device's link must end with the member. Nobody uses the link for new users, so it expires. */
    private void signIn(Actor member) {
        Api operator = new Api(residents.router(round), "");
        String secret = operator.post("sign-in-links", Map.of("issuer", "shop", "subjects", List.of(member.name())))
                .getAsJsonArray("links")
                .get(0)
                .getAsJsonObject()
                .get("secret")
                .getAsString();
        String token =
                operator.post("sign-ins", Map.of("link", secret)).get("token").getAsString();
        new Api(member.router(), token).post("me/sign-in-links");
        operator.post("sign-in-links", Map.of("issuer", "shop", "new_users", 1, "ttl", "1m"));
    }

    private void create(String room, String kind, Actor member) {
        backEnd.put(
                Residents.ISSUER + "/groups/" + room,
                Map.of(kind, true, "members", List.of(member.name(), agent.name())));
        residents.census().addManagedGroup(room, backEnd, member, agent);
    }

    private ChannelWatch discussWhileWatching(PeerLinkClient session, Actor member, String channel) {
        AtomicLong seen = new AtomicLong();
        ChannelWatch watch = session.chat()
                .watchChannel(channel, 0, message -> seen.set(message.id().sequence()));
        long last = discuss(member, channel);
        await("the watcher of " + channel + " gets message " + last)
                .atMost(LIMIT)
                .until(() -> seen.get() >= last);
        return watch;
    }

    /** The agent's search finds nothing, so it scans all that the agent can read. */
    private void search(Actor member, String room) {
        member.post("search", Map.of("query", "x*", "conversations", List.of(room), "limit", 1));
        agent.post("search", Map.of("query", "\"no such phrase\""));
    }

    /** Returns the last message. The agent never reads its mentions, so they must end with the retention or the room. */
    private long discuss(Actor member, String room) {
        String conversation = "conversations/" + room;
        member.put(conversation + "/mute", Map.of("except", "mentions"));
        long root = member.send(room, "mentions=" + agent.name());
        long reply = agent.send(room, "thread=" + root);
        member.put(Actor.message(room, reply) + "/reactions/up");
        member.delete(Actor.message(room, member.send(room, "thread=" + reply + "&mentions=" + agent.name())));
        member.get(conversation + "/messages?thread=" + root);
        member.get(conversation + "/messages?mentions=me&max_body=0");
        member.get("peers?prefix=a&group=" + room);
        member.get("peers?names=" + agent.name() + "," + member.name());
        backEnd.call("PATCH", "groups/" + room, "{\"topic\":\"Round " + round + "\"}");
        backEnd.get(Residents.ISSUER + "/groups/" + room + "/reactions?from=" + reply);
        search(member, room);
        agent.put(conversation + "/threads/" + member.send(room, "") + "/follow");
        member.post(conversation + "/read", Map.of("thread", root));
        member.get("threads");
        member.markRead(room, reply);
        agent.send(room, "thread=" + root);
        member.post(conversation + "/read", Map.of("threads", "keep"));
        return agent.send(room, "mentions=" + member.name());
    }
}
