package io.peerlink.integration.support.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** A stream of server-sent events. It reads from the socket only inside {@link #next}. */
public final class EventReader implements AutoCloseable {
    private final InputStream body;
    private final BufferedReader lines;
    private final String schema;
    private String lastId = "";

    EventReader(HttpResponse<InputStream> response, String schema) {
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream; charset=utf-8");
        this.schema = schema;
        this.body = response.body();
        this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
    }

    /** The data of the next event, checked against the OpenAPI description. */
    public JsonObject next() throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (String line = lines.readLine(); line != null && System.nanoTime() < deadline; line = lines.readLine()) {
            if (line.startsWith("id: ")) {
                lastId = line.substring("id: ".length());
            } else if (line.startsWith("data: ")) {
                String data = line.substring("data: ".length());
                OpenApi.checkSchema(data.startsWith("{\"type\":\"error\"") ? "StreamError" : schema, data);
                return JsonParser.parseString(data).getAsJsonObject();
            }
        }
        throw new AssertionError("no further event");
    }

    /** The values of these fields of the next event. */
    public String next(String... fields) throws IOException {
        return WebResponse.values(next(), fields);
    }

    public String lastId() {
        return lastId;
    }

    public void expectEnd() {
        assertThat(lines.lines()).allMatch(String::isEmpty);
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
