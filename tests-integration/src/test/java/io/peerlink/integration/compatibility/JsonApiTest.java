package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.web.OpenApi;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs that were written against the last release's HTTP API work with this one. The HTTP reference shows all of it. */
final class JsonApiTest {
    private static final String SAMPLE = """
            {paths: {'/a': {post: {
              summary: old,
              parameters: [{name: ttl, in: query}],
              requestBody: {schema: {required: [name], properties: {name: {type: string}, note: {type: string}}}},
              responses: {'204': {description: done}}}}},
             components: {schemas: {S: {required: [id], properties: {id: {enum: [A, B]}, description: {type: string}}}}}}
            """;

    @Test
    void theHttpApiIsCompatibleWithTheLastRelease() throws IOException {
        Signatures released = Signatures.read(Baseline.last(Baseline.HTTP_API));

        assertThat(released.types()).contains("POST /v1/peers", "schemas/Problem");
        assertThat(JsonApi.breakingChanges(released, JsonApi.ofOpenApi(OpenApi.DOCUMENT.toString())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            post:                       | put:                       | POST /a was removed
            name: ttl                   | name: life                 | parameters[ttl]
            in: query                   | in: query, required: true  | do not meet
            [name]                      | [name, note]               | do not meet
            note: {type: string}        | note: {type: integer}      | note.type = string
            204                         | 200                        | responses.204
            [id]                        | []                         | required = id
            [A, B]                      | [A]                        | enum = B
            description: {type: string} | text: {type: string}       | properties.description
            """)
    void aBreakingChangeIsDetected(String before, String after, String finding) {
        assertThat(changes(before, after)).anyMatch(found -> found.contains(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            summary: old | summary: new
            [{name: ttl  | [{name: added, in: query}, {name: ttl
            [name]       | []
            [A, B]       | [C, A, B]
            [id]         | [id, description]
            """)
    void aCompatibleChangePasses(String before, String after) {
        assertThat(changes(before, after)).isEmpty();
    }

    private static List<String> changes(String before, String after) {
        assertThat(SAMPLE).contains(before);
        return JsonApi.breakingChanges(JsonApi.ofOpenApi(SAMPLE), JsonApi.ofOpenApi(SAMPLE.replace(before, after)));
    }
}
