package io.peerlink.integration.compatibility;

import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.SignInLink;
import io.peerlink.integration.support.NodeTests;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the stored data that needs log format 19: a community with a Slack import, sign-ins, links, followed threads and a picture,
 * and what the chat app saves in a browser.
 */
final class StoredCommunityData {
    static final String ISSUER = "town";
    static final String CONFIG = """
            access.issuers += { name = town, sign-in { link-lifetime = 3650d }
              isolated = true, join-public-groups = true, manage-rooms = true }""";

    /** The folder of the imported export. */
    static final String SLACK = StoredDataFixture.CLIENTS + "/town-slack";

    /** The local storage and the IndexedDB of Ann's browser, as Playwright saves them. */
    static final String BROWSER = StoredDataFixture.CLIENTS + "/browser.json";

    private static final String SQUARE = "/conversations/square";
    private static final Duration LINK_TTL_MAX = Duration.ofDays(365);
    private static final Map<String, String> EXPORT = Map.of(
            "users.json", """
            [{'id':'U1','name':'ann','is_owner':true,'profile':{'real_name':'Ann Lee','email':'Ann@example.com'}},
             {'id':'U2','name':'ben','profile':{'real_name':'Ben Roy','email':'ben@example.com'}},
             {'id':'U3','name':'cat','profile':{'real_name':'Cat Diaz','email':'cat@example.com'}},
             {'id':'U4','name':'gus','is_restricted':true,'is_ultra_restricted':true,
              'profile':{'real_name':'Gus Guest','email':'gus@example.com'}}]""",
            "channels.json", """
            [{'id':'C1','name':'square','members':['U1','U2','U3'],'topic':{'value':'Town talk'}},
             {'id':'C2','name':'garden','members':['U1','U2','U4']}]""",
            "square/2020-09-13.json", """
            [{'ts':'1600000001.000100','user':'U2','text':'Who has the *keys*?','thread_ts':'1600000001.000100'},
             {'ts':'1600000002.000100','user':'U3','text':'I do','thread_ts':'1600000001.000100'}]""",
            "garden/2020-09-13.json", """
            [{'ts':'1600000003.000100','user':'U4','text':'The plan','files':[{'id':'F1','name':'plan.pdf'}]}]""");

    private final StoredApiData api;
    private final ClusterAdmin admin;
    private String ben = "";
    private String cat = "";

    StoredCommunityData(StoredApiData api, ClusterAdmin admin) {
        this.api = api;
        this.admin = admin;
    }

    void writeBeforeCheckpoint(Path distribution, LocalRouter router, Path directory)
            throws IOException, InterruptedException {
        String backEnd = api.register("clerk");
        admin.grantBackEnd("clerk", Optional.of(ISSUER));
        StoredRoomData.writeExport(EXPORT, directory.resolve(SLACK));
        String export = directory.resolve(SLACK).toString();
        StoredRoomData.importSlack(
                distribution, router, backEnd, List.of("--issuer=" + ISSUER, "--subject=email", "--admins", export));

        ben = signIn("ben", keepLink("used-link", link("ben")), "laptop");
        cat = signIn("cat", link("cat").secret(), "desktop");
        String device =
                api.call("POST /me/sign-in-links", ben, "").get("secret").getAsString();
        api.call("DELETE /me/sign-in", signIn("signed-out", device, "library"), "");
        keepLink("late-link", link("ben"));
        keepLink("unused-link", link("gus"));
        keepLink("invitation", admin.signIns().createLinkForNewUsers(ISSUER, 5, LINK_TTL_MAX));

        // Ben follows threads 1 and 3, and has left thread 5.
        api.call("POST " + SQUARE + "/messages", ben, "Picnic?");
        api.call("POST " + SQUARE + "/messages?thread=3", cat, "read reply");
        api.call("POST " + SQUARE + "/read", ben, "{'thread':3,'up_to':4}");
        api.call("POST " + SQUARE + "/messages", ben, "Chess?");
        api.call("DELETE " + SQUARE + "/threads/5/follow", ben, "");
        api.call("POST " + SQUARE + "/messages?thread=5", cat, "unfollowed reply");
        api.call("POST " + SQUARE + "/messages?thread=3", cat, "unread reply");
        api.call("PUT " + SQUARE + "/threads/1/follow", ben, "");

        runBrowser("save", router, directory, Map.of("LINK", link("ann").secret()));
    }

    /** Adds what only the log contains. */
    void writeAfterCheckpoint() {
        signIn("ben-phone", api.kept("late-link"), "phone");
        api.call("POST " + SQUARE + "/messages?thread=3", cat, "logged reply");
    }

    /** Opens the router's chat app in Chromium. The command is {@code save} or {@code open}. */
    static void runBrowser(String command, LocalRouter router, Path directory, Map<String, String> variables)
            throws IOException, InterruptedException {
        NodeTests.run(
                "compatibility/app-storage.js",
                directory,
                variables,
                command,
                "http://" + router.webAddress(),
                directory.resolve(BROWSER).toString());
    }

    private SignInLink.Created link(String member) {
        return admin.signIns()
                .createLinks(ISSUER, List.of(member + "@example.com"), LINK_TTL_MAX)
                .getFirst();
    }

    private String keepLink(String name, SignInLink.Created link) {
        JsonObject fields = new JsonObject();
        fields.addProperty("secret", link.secret());
        fields.addProperty("expires", link.info().expiresAt().toString());
        api.keep("links-expire", fields, "expires");
        return api.keep(name, fields, "secret");
    }

    private String signIn(String keptAs, String link, String label) {
        return api.keep(
                "town-" + keptAs,
                api.call("POST /sign-ins", "", "{'link':'" + link + "','label':'" + label + "'}"),
                "token");
    }
}
