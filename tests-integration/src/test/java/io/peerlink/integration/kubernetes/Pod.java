package io.peerlink.integration.kubernetes;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;

/** A pod as the API server returned it. */
record Pod(JsonObject json) {
    /** Returns the elements of an array, which may be missing. */
    static List<JsonObject> objects(JsonObject parent, String key) {
        return parent.has(key)
                ? parent.getAsJsonArray(key).asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList()
                : List.of();
    }

    JsonObject metadata() {
        return json.getAsJsonObject("metadata");
    }

    JsonObject spec() {
        return json.getAsJsonObject("spec");
    }

    JsonObject container() {
        return objects(spec(), "containers").get(0);
    }

    List<String> command() {
        return container().getAsJsonArray("command").asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    String name() {
        return metadata().get("name").getAsString();
    }

    String uid() {
        return metadata().get("uid").getAsString();
    }

    String label(String name) {
        return metadata().getAsJsonObject("labels").get(name).getAsString();
    }

    boolean isTerminating() {
        return metadata().has("deletionTimestamp");
    }

    boolean isReady() {
        return !isTerminating()
                && objects(json.getAsJsonObject("status"), "conditions").stream()
                        .anyMatch(
                                condition -> condition.get("type").getAsString().equals("Ready")
                                        && condition.get("status").getAsString().equals("True"));
    }
}
