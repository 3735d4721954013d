package io.peerlink.integration.soak.load;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.FollowEvent;
import io.peerlink.client.FollowStore;
import io.peerlink.client.Follower;
import io.peerlink.client.Job;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Worker;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.TestIssuer;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The peers, the rooms, the queue, the webhooks and the follower that exist for the whole run. They keep their inboxes empty. */
final class Residents implements Closeable {
    static final String ISSUER = "issuers/shop";
    /** A managed group through which the users pass. */
    static final String LOBBY = "lobby";
    /** A managed channel through which the users pass. */
    static final String TOWN = "town";
    /** A channel that the vanishing clients watch. */
    static final String NEWS = "news";
    /** A queue whose worker uses the Java SDK. */
    static final String WORK = "work";

    /** Longer than any run. */
    private static final Duration JWT_LIFETIME = Duration.ofDays(30);

    private final LocalCluster cluster;
    private final TestIssuer issuer;
    private final Census census;
    private final Actor backEnd;
    private final Actor agent;
    private final Actor hooked;
    private final Actor roamer;
    private final PeerLinkClient session;
    private final Worker worker;
    private final PeerLinkClient backEndSession;
    private final Follower follower;

    /** The text of the last event of each managed group that exists. */
    private final Map<String, String> followed = new ConcurrentHashMap<>();

    Residents(LocalCluster cluster, TestIssuer issuer, String webhookUrl, Census census) {
        this.cluster = cluster;
        this.issuer = issuer;
        this.census = census;
        backEnd = register("back-end", 0);
        new Api(router(0), "").put("peers/back-end/grant", Map.of("issuer", "shop"));
        backEnd.put(ISSUER + "/webhook", Map.of("url", webhookUrl, "mode", "notify", "after", "1s"));
        agent = logIn("agent", 1);
        backEnd.put(ISSUER + "/groups/" + LOBBY, Map.of("members", List.of(agent.name())));
        census.addManagedGroup(LOBBY, backEnd, agent);
        backEnd.put(ISSUER + "/groups/" + TOWN, Map.of("channel", true, "members", List.of(agent.name())));
        census.addManagedGroup(TOWN, backEnd, agent);
        hooked = register("hooked", 2);
        hooked.put("me/webhook", Map.of("url", webhookUrl));
        roamer = register("roamer", 2);
        roamer.post("groups", Map.of("name", NEWS, "channel", true));
        census.addMembers(NEWS, roamer);

        backEnd.post("queues", Map.of("name", WORK, "backoff", "1s"));
        Actor working = register("worker", 3);
        working.post("queues/" + WORK + "/join");
        census.addMembers(WORK, backEnd, working);
        session = connect(working);
        session.subscribe(message -> {});
        worker = session.queue(WORK).work(Residents::handle);
        backEndSession = connect(backEnd.at(router(3)));
        follower = backEndCalls().follow(FollowStore.inMemory(), this::onEvent);
    }

    private void onEvent(FollowEvent event) {
        if (event instanceof FollowEvent.Message sent) {
            followed.put(sent.group(), sent.message().text());
        } else if (event instanceof FollowEvent.Changed changed) {
            followed.put(changed.group(), changed.message().text());
        } else if (event instanceof FollowEvent.Deleted deleted) {
            followed.remove(deleted.group());
        }
    }

    String lastFollowedText(String group) {
        return followed.getOrDefault(group, "");
    }

    BackEnd backEndCalls() {
        return backEndSession.backEnd("shop");
    }

    private static void handle(Job job) {
        if (job.attempt() == 1 && job.id().sequence() % 5 == 0) {
            job.retryAfter(Duration.ofSeconds(1));
        }
    }

    Actor backEnd() {
        return backEnd;
    }

    /** A user of the issuer that talks to every other user. */
    Actor agent() {
        return agent;
    }

    /** A peer that receives by webhook. */
    Actor hooked() {
        return hooked;
    }

    /** The peer used by clients that disappear without closing. */
    Actor roamer() {
        return roamer;
    }

    Census census() {
        return census;
    }

    /** Returns the routers in turn. */
    LocalRouter router(long number) {
        List<LocalRouter> routers = cluster.routers();
        return routers.get((int) (number % routers.size()));
    }

    Actor register(String name, long router) {
        JsonObject created = new Api(router(router), "").post("peers", Map.of("name", name));
        return new Actor(name, router(router), created.get("token").getAsString(), census);
    }

    Actor logIn(String subject, long router) {
        backEnd.put(ISSUER + "/users/" + subject, Map.of("display_name", "User " + subject, "tags", List.of(subject)));
        return new Actor(subject, router(router), issuer.valid(subject, JWT_LIFETIME), census);
    }

    /** Opens a gRPC session, on its own connection. */
    PeerLinkClient connect(Actor actor) {
        ClientBuilder builder = PeerLinkClient.builder()
                .servers(actor.router().clientAddress())
                .ownConnection(true)
                .connectTimeout(Duration.ofMinutes(1));
        boolean isJwt = actor.token().startsWith("ey");
        return (isJwt ? builder.fixedJwt(actor.name(), actor.token()) : builder.token(ApiToken.of(actor.token())))
                .build()
                .connect();
    }

    @Override
    public void close() {
        follower.close();
        backEndSession.close();
        worker.close();
        session.close();
    }
}
