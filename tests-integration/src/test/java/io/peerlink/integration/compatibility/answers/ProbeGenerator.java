package io.peerlink.integration.compatibility.answers;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives requests from an {@code openapi.json}: a plain one for each operation, and one for each edge value of each input. */
final class ProbeGenerator {
    private static final long SEED = 20_270_101;
    private static final int VARIATION_LENGTH_MAX = 100;

    /** These change the set of routers or make a router connect to an address, or need a WebSocket or a private key. */
    private static final Set<String> OMITTED = Set.of(
            "POST /v1/cluster/members",
            "DELETE /v1/cluster/members/{router}",
            "POST /v1/cluster/transfer",
            "GET /v1/ws",
            "PUT /v1/me/keys");

    /** The inputs of a message, which the description gives only in prose. The body has a character for each byte. */
    private static final Map<Input, List<String>> MESSAGE = new TreeMap<>(Map.of(
            new Input("raw", "body"),
            List.of("", " ", "(removed)", "{}", "\0", "\u00e9", "\u00ef\u00bb\u00bfa", "x".repeat(1 << 20)),
            new Input("header", "Content-Type"),
            List.of(
                    "application/json",
                    "application/x-www-form-urlencoded",
                    "image/png",
                    "text/plain; charset=windows-1252",
                    "text/plain; charset=unknown",
                    "TEXT/Plain",
                    "text"),
            new Input("header", "PeerLink-Header-Topic"),
            List.of("", "a b", "x".repeat(4_000))));

    /** @param place path, query, header, field or raw */
    private record Input(String place, String name) implements Comparable<Input> {
        @Override
        public int compareTo(Input other) {
            return toString().compareTo(other.toString());
        }
    }

    private final JsonObject document;

    ProbeGenerator(String openApi) {
        this.document = JsonParser.parseString(openApi).getAsJsonObject();
    }

    List<Probe> generate() {
        List<Probe> probes = new ArrayList<>();
        document.getAsJsonObject("paths").asMap().forEach((path, item) -> {
            item.getAsJsonObject().asMap().forEach((method, operation) -> {
                String name = method.toUpperCase(Locale.ROOT) + " " + path;
                if (!method.equals("parameters") && !OMITTED.contains(name)) {
                    probes.addAll(probes(name, item.getAsJsonObject(), operation.getAsJsonObject()));
                }
            });
        });
        return probes;
    }

    private List<Probe> probes(String name, JsonObject item, JsonObject operation) {
        Map<Input, JsonElement> plain = new LinkedHashMap<>();
        Map<Input, List<JsonElement>> edges = new LinkedHashMap<>();
        for (JsonObject input : inputs(item, operation)) {
            Input key =
                    new Input(input.get("in").getAsString(), input.get("name").getAsString());
            JsonObject schema = resolve(input.get("schema"));
            if (schema.has("items")) {
                schema.add("items", resolve(schema.get("items")));
            }
            JsonElement value = plainValue(name, key.name(), schema);
            if (input.has("required") && input.get("required").getAsBoolean()) {
                plain.put(key, value);
            }
            // Each input has its own seed, so that a new input changes no other request.
            List<JsonElement> values = new ArrayList<>(
                    new EdgeValues(SEED + (name + key.name()).hashCode()).of(key.name(), schema, value));
            if (key.place().equals("field")) {
                values.add(JsonNull.INSTANCE);
            } else if (key.place().equals("header")) {
                // HTTP libraries send no other characters.
                values.removeIf(text -> !text.getAsString().matches("[ -~]*"));
            }
            edges.put(key, values);
        }
        if (content(operation).has("*/*")) {
            plain.put(new Input("raw", "body"), new JsonPrimitive("text"));
            MESSAGE.forEach((key, texts) -> edges.put(
                    key, texts.stream().<JsonElement>map(JsonPrimitive::new).toList()));
        }
        return callers(operation)
                .flatMap(operator -> vary(name, operator, plain, edges).stream())
                .toList();
    }

    private static List<Probe> vary(
            String name, boolean operator, Map<Input, JsonElement> plain, Map<Input, List<JsonElement>> edges) {
        List<Probe> probes = new ArrayList<>(List.of(probe(name, "", operator, plain)));
        edges.forEach((input, values) -> {
            for (JsonElement value : values) {
                Map<Input, JsonElement> varied = new LinkedHashMap<>(plain);
                varied.put(input, value);
                if (input.name().equals("order_key")) {
                    varied.put(new Input("path", "name"), new JsonPrimitive("@queue@"));
                }
                if (!varied.equals(plain)) {
                    probes.add(probe(name, input.name() + "=" + abbreviate(ascii(value)), operator, varied));
                }
            }
        });
        return probes;
    }

    /** Returns false for a peer and true for an operator. */
    private static Stream<Boolean> callers(JsonObject operation) {
        String security = String.valueOf(operation.get("security"));
        return Stream.of(security.contains("operator") && !security.contains("peer"), security.contains("operator"))
                .distinct();
    }

    /** Returns the parameters, and the fields of a JSON body in the form of parameters. */
    private List<JsonObject> inputs(JsonObject item, JsonObject operation) {
        List<JsonObject> inputs = Stream.of(item, operation)
                .filter(owner -> owner.has("parameters"))
                .flatMap(owner -> owner.getAsJsonArray("parameters").asList().stream())
                .map(this::resolve)
                .collect(Collectors.toCollection(ArrayList::new));
        if (content(operation).has("application/json")) {
            JsonObject body = resolve(
                    content(operation).getAsJsonObject("application/json").get("schema"));
            body.getAsJsonObject("properties").asMap().forEach((name, schema) -> {
                JsonObject field = new JsonObject();
                field.addProperty("in", "field");
                field.addProperty("name", name);
                field.addProperty(
                        "required",
                        body.has("required") && body.getAsJsonArray("required").contains(new JsonPrimitive(name)));
                field.add("schema", schema);
                inputs.add(field);
            });
        }
        return inputs;
    }

    private JsonObject content(JsonObject operation) {
        return operation.has("requestBody")
                ? resolve(operation.get("requestBody")).getAsJsonObject("content")
                : new JsonObject();
    }

    private JsonObject resolve(JsonElement element) {
        JsonObject object = element.getAsJsonObject();
        if (!object.has("$ref")) {
            return object;
        }
        JsonObject target = document;
        for (String step : object.get("$ref").getAsString().substring(2).split("/", -1)) {
            target = target.getAsJsonObject(step);
        }
        return resolve(target);
    }

    private static JsonElement plainValue(String operation, String name, JsonObject schema) {
        if (schema.has("enum")) {
            return schema.getAsJsonArray("enum").get(0);
        }
        return switch (schema.get("type").getAsString()) {
            case "boolean" -> new JsonPrimitive(true);
            case "integer" -> new JsonPrimitive(1);
            case "object" -> JsonParser.parseString(Scene.IMPORTED_MESSAGE);
            case "array" -> {
                JsonArray array = new JsonArray();
                array.add(plainValue(operation, name, schema.getAsJsonObject("items")));
                yield array;
            }
            default ->
                new JsonPrimitive(EdgeValues.isDuration(name, schema) ? "1ms" : Scene.plainText(operation, name));
        };
    }

    private static Probe probe(String operation, String variation, boolean operator, Map<Input, JsonElement> inputs) {
        String path = operation.substring(operation.indexOf(' ') + 1);
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        Map<String, String> headers = new TreeMap<>();
        JsonObject fields = new JsonObject();
        String raw = "";
        for (Map.Entry<Input, JsonElement> input : inputs.entrySet()) {
            String name = input.getKey().name();
            JsonElement value = input.getValue();
            switch (input.getKey().place()) {
                case "path" -> path = path.replace("{" + name + "}", encode(value.getAsString()));
                case "query" -> query.add(name + "=" + encode(value.getAsString()));
                case "header" -> headers.put(name, value.getAsString());
                case "field" -> fields.add(name, value);
                default -> raw = value.getAsString();
            }
        }
        // Nobody receives or replies, so these requests would wait for the default time.
        boolean waits =
                operation.endsWith("/requests") || (operation.endsWith("/messages") && variation.startsWith("wait="));
        if (waits && !variation.startsWith("timeout=")) {
            query.add("timeout=1s");
        }
        return new Probe(operation, variation, operator, path + query, headers, fields.isEmpty() ? raw : ascii(fields));
    }

    /** Keeps the placeholders, and writes a lone surrogate as its low byte. */
    private static String encode(String text) {
        HexFormat percent = HexFormat.of().withPrefix("%").withUpperCase();
        return text.codePoints()
                .mapToObj(codePoint -> {
                    String character = Character.toString(codePoint);
                    if (character.matches("[\\w@.~-]")) {
                        return character;
                    }
                    return percent.formatHex(
                            Character.getType(codePoint) == Character.SURROGATE
                                    ? new byte[] {(byte) codePoint}
                                    : character.getBytes(StandardCharsets.UTF_8));
                })
                .collect(Collectors.joining());
    }

    private static String ascii(JsonElement json) {
        return json.toString()
                .chars()
                .mapToObj(unit -> unit <= '~' ? Character.toString(unit) : "\\u%04x".formatted(unit))
                .collect(Collectors.joining());
    }

    private static String abbreviate(String text) {
        return text.length() <= VARIATION_LENGTH_MAX
                ? text
                : text.substring(0, VARIATION_LENGTH_MAX / 2) + "... (" + text.length() + " characters)";
    }
}
