package io.peerlink.integration.support.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.peerlink.server.edge.web.routes.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The OpenAPI description, as an oracle for responses. A field that it does not describe fails the check. */
public final class OpenApi {
    public static final JsonObject DOCUMENT = load();

    private static final SchemaRegistry REGISTRY =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final Map<JsonElement, Schema> COMPILED = new ConcurrentHashMap<>();

    private OpenApi() {}

    private static JsonObject load() {
        try (InputStream file = Objects.requireNonNull(Routes.class.getResourceAsStream("openapi.json"))) {
            return JsonParser.parseString(new String(file.readAllBytes(), StandardCharsets.UTF_8))
                    .getAsJsonObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Every operation, by its method and path template, such as {@code GET /v1/me}. */
    public static Map<String, JsonObject> operations() {
        Map<String, JsonObject> operations = new LinkedHashMap<>();
        DOCUMENT.getAsJsonObject("paths")
                .asMap()
                .forEach((path, methods) -> methods.getAsJsonObject()
                        .asMap()
                        .forEach((method, operation) -> operations.put(
                                method.toUpperCase(Locale.ROOT) + " " + path, operation.getAsJsonObject())));
        return operations;
    }

    /** The key in {@link #operations} that a request matches. */
    public static Optional<String> operationOf(String method, String target) {
        String request = method + " " + target.replaceFirst("\\?.*", "");
        return operations().keySet().stream()
                .filter(key -> request.matches(key.replaceAll("\\{\\w+}", "[^/]+")))
                .findFirst();
    }

    static void check(String method, String target, WebResponse response) {
        if (method.equals("HEAD")) {
            assertThat(response.body()).isEmpty();
        } else if (response.status() >= 400) {
            assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
            checkSchema("Problem", response.body());
            assertThat(response.json().get("status").getAsInt()).isEqualTo(response.status());
            if (response.status() < 500) {
                assertThat(response.text("hint"))
                        .as("the hint in %s", response.body())
                        .isNotBlank();
            }
        } else if (!method.equals("OPTIONS")) {
            JsonObject operation = Objects.requireNonNull(
                    operations().get(operationOf(method, target).orElseThrow()));
            JsonObject described =
                    operation.getAsJsonObject("responses").getAsJsonObject(String.valueOf(response.status()));
            assertThat(described)
                    .as("status %d of %s %s", response.status(), method, target)
                    .isNotNull();
            if (described.has("content")) {
                JsonObject content =
                        described.getAsJsonObject("content").getAsJsonObject(response.header("Content-Type"));
                check(content.getAsJsonObject("schema"), response.body());
            } else {
                assertThat(response.body()).isEmpty();
            }
        }
    }

    static void checkSchema(String name, String json) {
        check(DOCUMENT.getAsJsonObject("components").getAsJsonObject("schemas").getAsJsonObject(name), json);
    }

    private static void check(JsonObject schema, String json) {
        assertThat(COMPILED.computeIfAbsent(schema, any -> compile(schema)).validate(json, InputFormat.JSON))
                .as(json)
                .isEmpty();
    }

    private static Schema compile(JsonObject schema) {
        JsonObject whole = schema.deepCopy();
        whole.add("$defs", DOCUMENT.getAsJsonObject("components").get("schemas"));
        return REGISTRY.getSchema(whole.toString()
                .replace("#/components/schemas/", "#/$defs/")
                .replace("\"properties\":", "\"additionalProperties\":false,\"properties\":"));
    }
}
