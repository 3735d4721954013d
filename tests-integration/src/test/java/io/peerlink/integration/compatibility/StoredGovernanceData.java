package io.peerlink.integration.compatibility;

import com.google.gson.JsonObject;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.TestIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The part of the stored data that needs log format 16: managed groups, suspensions, derived names, the lineage of tokens, and a saved
 * timeline with pending changes.
 */
final class StoredGovernanceData {
    static final TestIssuer ISSUER = new TestIssuer("desk");
    static final String CONFIG = ISSUER.config("derive-names = always, isolated = true");

    /** What the JavaScript client's {@code timeline.save} returned to the user 42 for the group {@code ticket}. */
    static final String TIMELINE = StoredDataFixture.CLIENTS + "/pending-changes.json";

    private static final String USERS = "PUT /issuers/desk/users/";
    private static final String GROUPS = "PUT /issuers/desk/groups/";

    private final StoredApiData api;
    private final String backEnd;

    StoredGovernanceData(StoredApiData api) {
        this.api = api;
        backEnd = api.register("support");
    }

    void writeBeforeCheckpoint(ClusterAdmin admin) {
        // This group predates the grant, so its row names no issuer.
        api.call("POST /groups", backEnd, "{'name':'lobby','history':'shared'}");
        admin.grantBackEnd("support", Optional.of("desk"));
        api.call("POST /conversations/lobby/messages", backEnd, "for customers only");

        api.keep("name of 42", api.call(USERS + "42", backEnd, "{'display_name':'Zoë','tags':['gold']}"), "name");
        api.call(USERS + "43", backEnd, "{'display_name':'Unlisted','listed':false}");
        api.call(USERS + "44", backEnd, "{'suspended':true}");

        api.call(GROUPS + "ticket", backEnd, "{'members':['42','43','44'],'history':'shared','title':'Refund'}");
        for (String text : List.of("first", "second", "third")) {
            api.call("POST /conversations/ticket/messages", ISSUER.valid("42"), text);
        }
        api.call("POST /conversations/ticket/messages", backEnd, "from the desk");
        api.call(GROUPS + "solved", backEnd, "{'members':['42']}");
        api.call("POST /conversations/solved/messages", ISSUER.valid("42"), "in a deleted group");
        api.call("DELETE /groups/solved", backEnd, "");
        writeLineage();
    }

    /** Leaves a token that descends from a token that was revoked routinely. */
    private void writeLineage() {
        String first = api.register("service");
        JsonObject parent = api.call("POST /tokens", first, "{}");
        api.keep("child", api.call("POST /tokens", parent.get("token").getAsString(), "{}"), "token");
        api.call("DELETE /tokens/" + api.keep("id of the parent", parent, "id"), first, "");
    }

    /** Adds what only the log contains. */
    void writeAfterCheckpoint() {
        api.call(USERS + "43", backEnd, "{'suspended':true}");
        api.call(GROUPS + "logged", backEnd, "{'members':['42']}");
    }

    void saveTimeline(Path distribution, String url, Path directory) throws IOException {
        SavedTimelines.run(
                "pending-changes.js", distribution, url, ISSUER.valid("42"), "save", directory.resolve(TIMELINE));
    }
}
