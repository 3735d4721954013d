package io.peerlink.integration.compatibility;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Flattens an API that JSON schemas describe into one line per fact, and finds the changes that break its callers. */
final class JsonApi {
    private static final Set<String> PROSE = Set.of("description", "summary", "tags", "title", "examples");
    /** Matches a requirement on the caller. Removing one is compatible, and adding one is not. */
    private static final Pattern DEMAND =
            Pattern.compile("(requestBody|parameters|inputSchema)\\b.*\\.required = (?!false).*");

    private JsonApi() {}

    static Signatures ofOpenApi(String json) {
        JsonObject document = JsonParser.parseString(json).getAsJsonObject();
        Signatures api = new Signatures();
        document.getAsJsonObject("paths")
                .asMap()
                .forEach((path, methods) -> methods.getAsJsonObject()
                        .asMap()
                        .forEach((method, operation) ->
                                add(api, method.toUpperCase(Locale.ROOT) + " " + path, "", operation)));
        document.getAsJsonObject("components")
                .asMap()
                .forEach((kind, named) -> named.getAsJsonObject()
                        .asMap()
                        .forEach((name, component) -> add(api, kind + "/" + name, "", component)));
        return api;
    }

    /** @param tools as in the result of {@code tools/list} */
    static Signatures ofMcpTools(JsonArray tools) {
        Signatures api = new Signatures();
        for (JsonElement element : tools) {
            JsonObject tool = element.getAsJsonObject();
            add(api, tool.get("name").getAsString(), "inputSchema", tool.get("inputSchema"));
        }
        return api;
    }

    static List<String> breakingChanges(Signatures baseline, Signatures current) {
        List<String> changes = new ArrayList<>(
                baseline.missingFrom(current, (facts, released) -> facts.contains(released) || isDemand(released)));
        for (String type : baseline.types()) {
            Set<String> released = baseline.members(type);
            current.members(type).stream()
                    .filter(fact -> !released.isEmpty() && isDemand(fact) && !released.contains(fact))
                    .forEach(fact -> changes.add(type + ": existing callers do not meet: " + fact));
        }
        return changes;
    }

    private static boolean isDemand(String fact) {
        return DEMAND.matcher(fact).matches();
    }

    private static void add(Signatures api, String type, String path, JsonElement value) {
        if (value instanceof JsonObject object) {
            object.asMap().forEach((key, member) -> {
                // Skip documentation keys, except under "properties", where "description" can be the name of a field.
                if (!PROSE.contains(key) || path.endsWith("properties")) {
                    add(api, type, path.isEmpty() ? key : path + "." + key, member);
                } else if (path.matches("responses\\.\\w+")) {
                    api.add(type, path);
                }
            });
        } else if (value instanceof JsonArray array) {
            array.forEach(element -> add(api, type, path + label(element), element));
        } else {
            api.add(type, path + " = " + (value.isJsonNull() ? "null" : value.getAsString()));
        }
    }

    /** Identifies an element of a list regardless of its position. */
    private static String label(JsonElement element) {
        return element instanceof JsonObject object && object.has("name")
                ? "[" + object.get("name").getAsString() + "]"
                : "";
    }
}
