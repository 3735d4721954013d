package io.peerlink.integration.torture.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.OutboxEvents;
import io.peerlink.integration.torture.history.OutboxEvents.Erasure;
import io.peerlink.integration.torture.history.OutboxEvents.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Registers peers that send a few messages and then erase themselves. After the run, it records what is left of them. */
final class ErasedPeers {
    private static final String PREFIX = "leaver";
    private static final int ROUNDS = 2;

    private final ClientSettings settings;
    private final HistoryWriter history;
    private final Erasure goal;
    private final List<Integer> erased = new ArrayList<>();
    private int peers;

    /** @param goal the state that every erasure must reach */
    ErasedPeers(ClientSettings settings, HistoryWriter history, Erasure goal) {
        this.settings = settings;
        this.history = history;
        this.goal = goal;
    }

    /** Returns false if a fault interfered, for example by losing the response to the registration. */
    boolean eraseNext() {
        int peer = ++peers;
        HttpApi api = new HttpApi(settings, peer, router -> {});
        HttpApi.Result registered = api.postOnce("/v1/peers", "{\"name\":\"" + PREFIX + peer + "\"}");
        if (OutboxWorkload.accepted(registered).isEmpty()) {
            return false;
        }
        api.useToken(registered.json().get("token").getAsString());
        HttpApi.Result joined = api.postIdempotent("/v1/groups/" + Target.GROUP.address() + "/join", "");
        if (!joined.isRefusedAs("ALREADY_A_MEMBER")
                && OutboxWorkload.accepted(joined).isEmpty()) {
            return false;
        }
        // The last messages are scheduled, so that their release races with the erasure.
        for (int round = 1; round <= ROUNDS; round++) {
            for (Target target : List.of(Target.DIRECT, Target.GROUP)) {
                OutboxWorkload.accepted(api.send(
                        target.address(), round == ROUNDS ? "?delay=50ms" : "", "key" + round, new byte[2_000]));
            }
        }
        HttpApi.Result result = api.delete("/v1/me?confirm=" + PREFIX + peer);
        // The erasure revokes the token, so the retry of an attempt that took effect is refused.
        if (!(result.ambiguous() && result.isRefusedAs("BAD_TOKEN"))
                && OutboxWorkload.accepted(result).isEmpty()) {
            return false;
        }
        history.append(OutboxEvents.erasureAccepted(peer, goal));
        return erased.add(peer);
    }

    /** Requests the last purge. A purge that a fault has prolonged postpones the next automatic one beyond the end of the run. */
    void expeditePurge(HttpApi operator) {
        if (goal == Erasure.PURGED && !erased.isEmpty()) {
            operator.put("/v1/cluster/erasures/" + PREFIX + erased.get(erased.size() - 1), "{\"now\":true}")
                    .require();
        }
    }

    boolean areFinished(HttpApi operator) {
        return erased.stream().allMatch(peer -> state(operator, peer).compareTo(goal) >= 0);
    }

    private static Erasure state(HttpApi operator, int peer) {
        return Erasure.valueOf(operator.get("/v1/cluster/erasures/" + PREFIX + peer)
                .require()
                .get("state")
                .getAsString());
    }

    /** @param reader the peer that received the direct and the group messages */
    void recordResults(HttpApi operator, HttpApi reader) {
        List<String> inGroup = sendersOfBodies(reader, Target.GROUP.address());
        for (int peer : erased) {
            int bodies = Collections.frequency(inGroup, PREFIX + peer)
                    + sendersOfBodies(reader, PREFIX + peer).size();
            history.append(OutboxEvents.erasureResult(peer, state(operator, peer), bodies));
        }
    }

    /** Returns the sender of each message in the history that still has a body. */
    private static List<String> sendersOfBodies(HttpApi reader, String conversation) {
        List<String> senders = new ArrayList<>();
        String before = "";
        for (boolean more = true; more; ) {
            JsonObject page = reader.get("/v1/conversations/" + conversation + "/messages?limit=1000" + before)
                    .require();
            List<JsonObject> messages = page.getAsJsonArray("messages").asList().stream()
                    .map(JsonElement::getAsJsonObject)
                    .toList();
            messages.stream()
                    .filter(message -> HttpApi.body(message).length > 0)
                    .forEach(message -> senders.add(message.get("sender").getAsString()));
            more = page.get("more").getAsBoolean();
            before = more ? "&before=" + HttpApi.id(messages.get(0)).sequence() : "";
        }
        return senders;
    }
}
