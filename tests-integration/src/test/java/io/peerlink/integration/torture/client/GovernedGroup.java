package io.peerlink.integration.torture.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.integration.torture.history.GoverningEvents;
import io.peerlink.integration.torture.history.GoverningEvents.Answer;
import io.peerlink.integration.torture.history.HistoryWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Makes and records the requests of the users and the back end in the managed group. Thread-safe. */
final class GovernedGroup {
    static final String NAME = "governed";
    static final String BACK_END = "governor";

    private static final String USER_PREFIX = "governed-";
    private static final String MESSAGES = "/v1/conversations/" + NAME + "/messages";

    private final HistoryWriter history;
    private final AtomicLong numbers = new AtomicLong();

    /** A user or the back end. The threads of a user must not share an {@code api}, whose position identifies the answering router. */
    record Caller(int peer, HttpApi api) {}

    GovernedGroup(HistoryWriter history) {
        this.history = history;
    }

    static String userName(int user) {
        return USER_PREFIX + user;
    }

    /** Returns the response, or empty if there is none or the user is suspended. Any other refusal throws, and so fails the run. */
    private Optional<JsonObject> call(Caller caller, Function<HttpApi, HttpApi.Result> request) {
        if (caller.peer() == GoverningEvents.BACK_END) {
            return OutboxWorkload.accepted(request.apply(caller.api()));
        }
        long number = numbers.incrementAndGet();
        history.append(GoverningEvents.invoked(caller.peer(), number));
        HttpApi.Result result = request.apply(caller.api());
        Answer refusal = result.isRefusedAs("SUSPENDED") ? Answer.SUSPENDED : Answer.OTHER;
        history.append(GoverningEvents.answered(
                caller.peer(),
                number,
                result.isAccepted() ? Answer.ACCEPTED : refusal,
                caller.api().router() + 1));
        // The routers may have trimmed the message of a status query.
        return result.isRefusedAs("SUSPENDED", "UNKNOWN_MESSAGE") ? Optional.empty() : OutboxWorkload.accepted(result);
    }

    /** Returns the message's sequence if the routers acknowledged it. */
    Optional<Long> send(Caller sender) {
        long message = numbers.incrementAndGet();
        byte[] body = Long.toString(message).getBytes(StandardCharsets.UTF_8);
        history.append(GoverningEvents.sending(sender.peer(), message));
        Optional<Long> sequence = call(sender, api -> api.send(NAME, "governed-" + message, body))
                .map(sent -> HttpApi.id(sent).sequence());
        sequence.ifPresent(place -> history.append(GoverningEvents.sent(sender.peer(), message, place)));
        return sequence;
    }

    void readStatus(Caller sender, long sequence) {
        call(sender, api -> api.get(MESSAGES + "/" + sequence + "/status"))
                .ifPresent(status -> objects(status, "recipients").forEach(this::recordListed));
    }

    void readMembers(Caller caller) {
        call(caller, api -> api.get("/v1/groups/" + NAME + "/members"))
                .ifPresent(page -> objects(page, "members").forEach(this::recordListed));
    }

    /** Records and confirms one page of the inbox. Returns its items, or empty if there was no page. */
    Optional<List<JsonObject>> receive(Caller caller, String wait) {
        return call(caller, api -> api.get("/v1/inbox?limit=200&wait=" + wait)).map(page -> {
            List<JsonObject> items = objects(page, "items");
            for (JsonObject item : items) {
                if (isMessage(item)) {
                    history.append(GoverningEvents.received(
                            caller.peer(), number(item), HttpApi.id(item).sequence()));
                } else if (item.has("peer")) {
                    recordListed(item);
                }
            }
            if (!items.isEmpty()) {
                call(caller, api -> api.postIdempotent("/v1/inbox/ack", "{\"cursor\":" + page.get("cursor") + "}"));
            }
            return items;
        });
    }

    static boolean isMessage(JsonObject item) {
        return item.get("type").getAsString().equals("received");
    }

    void recordHistory(HttpApi backEnd) {
        String before = "";
        for (boolean more = true; more; ) {
            JsonObject page = backEnd.get(MESSAGES + "?limit=1000" + before).require();
            List<JsonObject> messages = objects(page, "messages");
            messages.forEach(message -> history.append(
                    GoverningEvents.stored(number(message), HttpApi.id(message).sequence())));
            more = page.get("more").getAsBoolean();
            before = more ? "&before=" + HttpApi.id(messages.get(0)).sequence() : "";
        }
    }

    private void recordListed(JsonObject entry) {
        String name = entry.get("peer").getAsString();
        history.append(GoverningEvents.listed(
                name.equals(BACK_END)
                        ? GoverningEvents.BACK_END
                        : Integer.parseInt(name.substring(USER_PREFIX.length()))));
    }

    private static long number(JsonObject message) {
        return Long.parseLong(new String(HttpApi.body(message), StandardCharsets.UTF_8));
    }

    private static List<JsonObject> objects(JsonObject json, String array) {
        return json.getAsJsonArray(array).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
