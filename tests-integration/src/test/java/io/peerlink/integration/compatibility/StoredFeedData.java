package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.FileFollowStore;
import io.peerlink.client.FollowEvent;
import io.peerlink.client.Follower;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.integration.support.TestIssuer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** The part of the stored data that needs log format 17: imports, streamed messages, a cursor of the feed and a follower's state. */
final class StoredFeedData {
    static final String CONFIG = new TestIssuer("forum").config();

    private static final String FOLLOWER = StoredDataFixture.CLIENTS + "/follower.state";
    private static final String GROUPS = "/issuers/forum/groups/";
    private static final String[] OPEN_STREAM = {"Content-Type", "text/plain; stream=open"};

    private final StoredApiData api;
    private final String backEnd;

    StoredFeedData(StoredApiData api) {
        this.api = api;
        backEnd = api.register("archivist");
    }

    void writeBeforeCheckpoint(ClusterAdmin admin, LocalRouter router, Path directory) {
        admin.grantBackEnd("archivist", Optional.of("forum"));
        api.call("PUT /issuers/forum/users/veteran", backEnd, "{}");
        for (String group : List.of("moved", "moving", "answers")) {
            api.call("PUT " + GROUPS + group, backEnd, "{'history':'shared'}");
        }
        api.call("POST " + GROUPS + "moved/import", backEnd, importOf(0, "complete"));
        api.call("PUT " + GROUPS + "moved", backEnd, "{'members':['veteran']}");
        api.call("POST " + GROUPS + "moving/import", backEnd, importOf(0, "followed"));
        try (PeerLinkClient client = connect(router, backEnd)) {
            client.stream("answers", List.of("A whole", " answer"));
        }
        api.call("POST /conversations/answers/messages", backEnd, "", OPEN_STREAM);
        api.call("PATCH /conversations/answers/messages/2?version=5", backEnd, "Half", OPEN_STREAM);

        catchUp(router, backEnd, directory);
        api.keep("feed cursor", api.call("GET /issuers/forum/changes?after=now", backEnd, ""), "cursor");
        api.call("POST " + GROUPS + "moving/import", backEnd, importOf(1, "not followed"));
    }

    /** Adds what only the log contains. */
    void writeAfterCheckpoint() {
        api.call("POST " + GROUPS + "moving/import", backEnd, importOf(2, "logged"));
        api.call("PATCH /conversations/answers/messages/2?version=6", backEnd, "Half an", OPEN_STREAM);
    }

    static String importOf(int after, String text) {
        return "{'after':%d,'messages':[{'sender':'veteran','sent_at':'2001-02-03T04:05:06.789Z','text':'%s'}]}"
                .formatted(after, text);
    }

    /** Returns the events since the position in the follower's state file, and advances that position. */
    static List<FollowEvent> catchUp(LocalRouter router, String token, Path directory) {
        List<FollowEvent> events = new CopyOnWriteArrayList<>();
        try (PeerLinkClient client = connect(router, token);
                FileFollowStore store = FileFollowStore.open(directory.resolve(FOLLOWER));
                Follower follower = client.backEnd("forum").catchUp(store, events::add)) {
            follower.ended().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        }
        return events;
    }

    private static PeerLinkClient connect(LocalRouter router, String token) {
        return PeerLinkClient.builder()
                .servers(List.of(router.clientAddress()))
                .token(ApiToken.of(token))
                .connectTimeout(PATIENCE)
                .build()
                .connect();
    }
}
