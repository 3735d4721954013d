package io.peerlink.integration.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The part of the stored data that needs log format 15: edits, reactions, mutes, own retention, order keys and a saved timeline. */
final class StoredChatData {
    /** What the JavaScript client's {@code timeline.save} returned to ann for the group {@code lounge}. */
    static final String TIMELINE = StoredDataFixture.CLIENTS + "/timeline.json";

    /** An order key that ends in e and a combining acute accent, encoded for a URL. */
    static final String DECOMPOSED_KEY = "cafe%CC%81";

    static final String MUTED_UNTIL = "2120-01-01T00:00:00Z";

    private static final String THUMB = "%F0%9F%91%8D";
    private static final String HEART = "%E2%9D%A4";
    /** U+FE0F, which selects the emoji presentation. */
    private static final String SELECTOR = "%EF%B8%8F";

    private static final String MESSAGES = " /conversations/lounge/messages";

    private final StoredApiData api;
    private final String ann;
    private final String ben;
    private final String cat;

    StoredChatData(StoredApiData api) {
        this.api = api;
        ann = api.register("ann");
        ben = api.register("ben");
        cat = api.register("cat");
    }

    void writeBeforeCheckpoint() {
        api.call("POST /groups", ann, "{'name':'lounge','title':'The Lounge','retention':'36000d'}");
        api.call("POST /groups/lounge/join", ben, "");
        api.call("POST /groups/lounge/join", cat, "");
        for (String text : List.of("draft", "second", "third")) {
            api.call("POST" + MESSAGES, ann, text);
        }
        api.call("PATCH" + MESSAGES + "/1", ann, "{'final':true}", "Content-Type", "application/json");
        react(ann, 1, THUMB);
        react(ben, 1, THUMB + SELECTOR);
        react(cat, 2, THUMB + SELECTOR);
        react(cat, 2, THUMB);
        react(ann, 2, HEART + SELECTOR);
        api.call("PUT /conversations/lounge/mute", ben, "{}");

        api.call("POST /groups", ann, "{'name':'brief','retention':'1s'}");
        api.call("POST /groups/brief/join", cat, "");
        api.call("POST /conversations/brief/messages", ann, "kept until it is delivered");
        writeOrderedJobs();
    }

    /** Leaves a dead letter that holds its key, a job behind it, and a ready job of another key. */
    private void writeOrderedJobs() {
        api.call("POST /queues", ann, "{'name':'orders','on_dead':'block','lease':'12h'}");
        sendJob(DECOMPOSED_KEY, "first");
        String lease =
                api.call("POST /queues/orders/leases", ann, "").get("lease").getAsString();
        api.call("POST /queues/orders/leases/" + lease + "/reject", ann, "{'jobs':['orders/1']}");
        sendJob(DECOMPOSED_KEY, "second");
        sendJob("other", "independent");
    }

    /** Adds what only the log contains, and what a timeline that was saved before has to catch up with. */
    void writeAfterCheckpoint() {
        api.call("PATCH" + MESSAGES + "/3", ann, "third, edited");
        react(ben, 3, THUMB);
        react(cat, 3, THUMB + SELECTOR);
        api.call("PUT /conversations/lounge/mute", cat, "{'until':'" + MUTED_UNTIL + "'}");
        sendJob(DECOMPOSED_KEY, "logged");
    }

    void saveTimeline(Path distribution, String url, Path directory) throws IOException {
        SavedTimelines.run("saved-timeline.js", distribution, url, ann, "save", directory.resolve(TIMELINE));
    }

    private void react(String token, int message, String key) {
        api.call("PUT" + MESSAGES + "/" + message + "/reactions/" + key, token, "");
    }

    private void sendJob(String key, String text) {
        api.call("POST /conversations/orders/messages?order_key=" + key, ann, text);
    }
}
