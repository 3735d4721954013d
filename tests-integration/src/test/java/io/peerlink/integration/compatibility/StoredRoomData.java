package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.TestIssuer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The part of the stored data that needs log format 18: a channel, a thread, unread mentions, a room for two and a Slack import. */
final class StoredRoomData {
    static final TestIssuer ISSUER = new TestIssuer("club");
    static final String CONFIG = ISSUER.config();

    /** The folder of the imported export. */
    static final String SLACK = StoredDataFixture.CLIENTS + "/slack";

    private static final String GROUPS = "PUT /issuers/club/groups/";
    private static final String PLAZA = "POST /conversations/plaza/messages";
    private static final Map<String, String> EXPORT = Map.of(
            "users.json", """
            [{'id':'U1','name':'una','profile':{'real_name':'Una'}}, {'id':'U2','name':'udo','profile':{'real_name':'Udo'}},
             {'id':'U3','name':'uma','deleted':true,'profile':{'real_name':'Uma'}}]""",
            "channels.json", "[{'id':'C1','name':'general','members':['U1','U2']}]",
            "dms.json", "[{'id':'D1','members':['U1','U2']}]",
            "general/2020-09-13.json", """
            [{'ts':'1600000001.000100','user':'U1','text':'Lunch?','thread_ts':'1600000001.000100',
              'reactions':[{'name':'+1','users':['U2'],'count':1}]},
             {'ts':'1600000002.000100','user':'U2','text':'Yes, <@U1>','thread_ts':'1600000001.000100','edited':{'ts':'1600000003.000000'}}]""",
            "D1/2020-09-13.json", "[{'ts':'1600000005.000000','user':'U1','text':'between us'}]");

    private final StoredApiData api;
    private final String backEnd;

    StoredRoomData(StoredApiData api) {
        this.api = api;
        backEnd = api.register("steward");
    }

    void writeBeforeCheckpoint(ClusterAdmin admin, Path distribution, LocalRouter router, Path directory)
            throws IOException {
        admin.grantBackEnd("steward", Optional.of("club"));
        for (String user : List.of("host", "guest", "recluse", "third")) {
            api.call("PUT /issuers/club/users/" + user, backEnd, "{}");
        }
        writeChannel();
        api.call(GROUPS + "deal", backEnd, "{'members':['host','guest'],'pair':true}");
        api.call("POST /conversations/deal/messages", ISSUER.valid("host"), "an offer");
        api.call("DELETE /groups/deal/members/guest", backEnd, "");

        writeExport(EXPORT, directory.resolve(SLACK));
        importSlack(distribution, router, backEnd, directory);
        // A later import must keep these changes.
        api.call("PUT /issuers/club/users/U1", backEnd, "{'display_name':'Una Renamed'}");
        api.call("PUT /issuers/club/users/U3", backEnd, "{'suspended':false}");
        api.call("PATCH /groups/general", backEnd, "{'private':true}");
        String removed = api.call("GET /me", ISSUER.valid("U2"), "").get("name").getAsString();
        api.call("DELETE /groups/general/members/" + removed, backEnd, "");
    }

    /** The guest reads message 1. The routers drop the mention of the recluse, who blocks the sender. */
    private void writeChannel() {
        String host = ISSUER.valid("host");
        api.call(GROUPS + "plaza", backEnd, "{'members':['host','guest','recluse'],'channel':true}");
        api.call("PUT /blocked/host", ISSUER.valid("recluse"), "");
        api.call(PLAZA + "?mentions=guest", host, "read");
        api.call("POST /conversations/plaza/read", ISSUER.valid("guest"), "{'up_to':1}");
        api.call(PLAZA, ISSUER.valid("guest"), "root");
        api.call(PLAZA + "?thread=2", host, "reply");
        api.call(PLAZA + "?mentions=guest,recluse", host, "unread");
    }

    /** Adds what only the log contains. */
    void writeAfterCheckpoint() {
        api.call(PLAZA + "?thread=2&mentions=guest", ISSUER.valid("host"), "logged");
    }

    /** @param files the texts by their paths; single quotes stand for double quotes */
    static void writeExport(Map<String, String> files, Path folder) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue().replace('\'', '"'));
        }
    }

    /** Imports {@link #SLACK} with the command of this distribution. */
    static void importSlack(Path distribution, LocalRouter router, String token, Path directory) throws IOException {
        importSlack(distribution, router, token, List.of("--issuer=club", directory.resolve(SLACK) + ""));
    }

    static void importSlack(Path distribution, LocalRouter router, String token, List<String> arguments)
            throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        distribution.resolve("bin/peerlink").toString(),
                        "import",
                        "--servers=" + router.clientAddress(),
                        "--from=slack")
                .redirectErrorStream(true);
        command.command().addAll(arguments);
        command.environment().put("PEERLINK_TOKEN", token);
        Process process = command.start();
        CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .execute(process::destroyForcibly);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("cannot import: " + output);
        }
    }
}
