package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.integration.support.web.OpenApi;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.Routes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the route table with the OpenAPI description in both directions. */
final class OpenApiTest {
    private final List<Route> routes = Routes.all();

    @Test
    void bothHaveTheSameOperations() {
        assertThat(routes.stream().map(Route::operation))
                .containsExactlyInAnyOrderElementsOf(OpenApi.operations().keySet());
    }

    @Test
    void bothHaveTheSameParametersAndFields() {
        assertThat(routes).allSatisfy(route -> {
            JsonObject operation = Objects.requireNonNull(OpenApi.operations().get(route.operation()));
            assertThat(queryParameters(operation))
                    .as(route.operation())
                    .containsExactlyInAnyOrderElementsOf(route.query());
            assertThat(fields(operation)).as(route.operation()).containsExactlyInAnyOrderElementsOf(route.fields());
            assertThat(operation.get("security").toString().contains("operator"))
                    .as(route.operation())
                    .isEqualTo(
                            route.access() == Route.Access.OPERATOR || route.access() == Route.Access.PEER_OR_OPERATOR);
        });
    }

    /** A generated client has no parameter or result for a body without a schema. */
    @Test
    void everyBodyHasASchema() {
        JsonObject shared = OpenApi.DOCUMENT.getAsJsonObject("components").getAsJsonObject("responses");
        Map<String, JsonElement> bodies = new HashMap<>(shared.asMap());
        OpenApi.operations().forEach((name, operation) -> {
            Optional.ofNullable(operation.get("requestBody")).ifPresent(body -> bodies.put(name, body));
            operation.getAsJsonObject("responses").asMap().forEach((status, response) -> {
                if (!status.equals("101") && !status.equals("204")) {
                    bodies.put(name + " " + status, response);
                }
            });
        });

        bodies.values().removeIf(body -> hasSchemas(body.getAsJsonObject()));
        assertThat(bodies.keySet()).isEmpty();
    }

    @Test
    void bothHaveTheSameRequestBodies() {
        assertThat(routes)
                .allSatisfy(route -> assertThat(
                                Objects.requireNonNull(OpenApi.operations().get(route.operation()))
                                        .has("requestBody"))
                        .as(route.operation())
                        .isEqualTo(route.rawBody() || !route.fields().isEmpty()));
    }

    private static boolean hasSchemas(JsonObject body) {
        JsonObject content = Objects.requireNonNullElseGet(body.getAsJsonObject("content"), JsonObject::new);
        return body.has("$ref")
                || (!content.isEmpty()
                        && content.asMap().values().stream()
                                .map(media -> media.getAsJsonObject().getAsJsonObject("schema"))
                                .allMatch(schema -> schema != null && (schema.has("type") || schema.has("$ref"))));
    }

    private static List<String> queryParameters(JsonObject operation) {
        JsonObject shared = OpenApi.DOCUMENT.getAsJsonObject("components").getAsJsonObject("parameters");
        return Objects.requireNonNullElseGet(operation.getAsJsonArray("parameters"), JsonArray::new).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(given -> given.has("$ref")
                        ? shared.getAsJsonObject(given.get("$ref").getAsString().replaceFirst(".*/", ""))
                        : given)
                .filter(parameter -> parameter.get("in").getAsString().equals("query"))
                .map(parameter -> parameter.get("name").getAsString())
                .toList();
    }

    private static Set<String> fields(JsonObject operation) {
        return Optional.ofNullable(operation.getAsJsonObject("requestBody"))
                .map(body -> body.getAsJsonObject("content").getAsJsonObject("application/json"))
                .map(json -> json.getAsJsonObject("schema")
                        .getAsJsonObject("properties")
                        .keySet())
                .orElse(Set.of());
    }
}
