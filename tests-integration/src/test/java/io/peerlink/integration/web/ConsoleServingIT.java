package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.RawHttp;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's static files, and the origins that let its page use every router. */
@Tag("parallel")
@Tag("extended")
final class ConsoleServingIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    private static final Path PAGE = Path.of("../server/console/src/index.html");

    private final LocalRouter router = CLUSTER.routers().get(0);
    private final List<String> urls = CLUSTER.routers().stream()
            .map(each -> "http://" + each.webAddress())
            .toList();

    private HttpResponse<String> request(String method, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(urls.get(0) + path))
                .timeout(PATIENCE)
                .method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return WebClient.of(router).http().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Test
    void thePageHasAPolicyThatAllowsOnlyItsOwnFilesAndTheRouters() throws Exception {
        HttpResponse<String> page = request("GET", "/");
        String html = Files.readString(PAGE);
        String routers =
                urls.stream().map(url -> url + " " + url.replace("http", "ws")).collect(Collectors.joining(" "));

        assertThat(page.body()).isEqualTo(html);
        assertThat(header(page, "Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(header(page, "Content-Security-Policy"))
                .isEqualTo("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:;"
                        + " manifest-src 'self'; connect-src 'self' "
                        + routers
                        + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
        assertThat(header(page, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(page, "Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(header(page, "Cache-Control")).isEqualTo("no-cache");
    }

    @Test
    void servesItsBundlesAndTheJavaScriptClient() throws Exception {
        assertServed(Path.of("../client/js/src"), "/console/peerlink/");
        HttpResponse<String> script = request("GET", "/console/main.js");
        assertThat(script.body()).contains("sourceMappingURL=main.js.map");
        assertThat(header(script, "Content-Type")).startsWith("text/javascript");
        assertThat(request("GET", "/console/main.js.map").body()).contains("console/src/main.tsx");
        HttpResponse<String> css = request("GET", "/console/console.css");
        assertThat(css.body()).contains(".uplot");
        assertThat(header(css, "Content-Type")).startsWith("text/css");
    }

    private void assertServed(Path root, String prefix) throws Exception {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(js|css|svg)"))
                    .toList()) {
                assertThat(request("GET", prefix + root.relativize(file)).body())
                        .as(file.toString())
                        .isEqualTo(Files.readString(file));
            }
        }
    }

    @Test
    void supportsHeadAndRevalidation() throws Exception {
        String path = "/console/peerlink/index.js";
        HttpResponse<String> file = request("GET", path);
        HttpResponse<String> head = request("HEAD", path);
        String etag = header(file, "ETag");

        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(header(head, "ETag")).isEqualTo(etag);
        assertThat(header(head, "Content-Length")).isEqualTo(header(file, "Content-Length"));
        assertThat(request("GET", path, "If-None-Match", "\"old\", W/" + etag).statusCode())
                .isEqualTo(304);
        assertThat(request("GET", path, "If-None-Match", "\"old\"").body()).isEqualTo(file.body());
        assertThat(request("POST", path).statusCode()).isEqualTo(405);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/missing.js",
                "/console/",
                "/console/peerlink",
                "/console/index.html",
                "/console/vendor/../../config/peerlink.conf",
                "/console/x/../peerlink/index.js",
                "/console/x/%2e%2e/peerlink/index.js",
                "/console/..%2fpeerlink/index.js",
                "/console/..\\peerlink\\index.js",
                "/console//peerlink/index.js",
                "/console/peerlink/index.js%00.css"
            })
    void servesNothingElse(String path) throws IOException {
        assertThat(RawHttp.exchange(router, "GET " + path + " HTTP/1.1\nHost: localhost\n\n"))
                .startsWith("HTTP/1.1 404");
    }

    @Test
    void everyRouterAcceptsThePagesOfTheOthers() throws Exception {
        WebClient web = WebClient.of(router);
        for (String host : List.of("127.0.0.1", "localhost", "[::1]")) {
            String origin = urls.get(2).replace("127.0.0.1", host);
            assertThat(web.get("/v1/info", "Origin", origin).expect(200).header("Access-Control-Allow-Origin"))
                    .isEqualTo(origin);
        }
        assertThat(request("OPTIONS", "/v1/cluster/routers", "Origin", urls.get(1))
                        .statusCode())
                .isEqualTo(204);
        try (WebSocketClient session = web.webSocket("Origin", urls.get(1))) {
            session.send("{'hello':{'protocol_version':1,'name':'alice'}}");
            session.expect("challenge");
        }
        web.get("/v1/info", "Origin", "http://" + router.httpAddress()).expect(403, "NOT_PERMITTED");
        assertThat(RawHttp.exchange(router, "GET / HTTP/1.1\nHost: other.example\n\n"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void infoTellsThePageHowToSignIn() {
        WebClient web = WebClient.of(router);
        JsonObject info = web.get("/v1/info").expect(200).json();

        assertThat(WebResponse.values(info, "cluster", "router", "registration", "operator_token_needed"))
                .isEqualTo("peerlink-local n1 open false");
        assertThat(info.getAsJsonArray("urls"))
                .extracting(JsonElement::getAsString)
                .isEqualTo(urls);
        assertThat(web.get("/v1/info", "X-Forwarded-For", "192.0.2.1").text("operator_token_needed"))
                .isEqualTo("true");
        assertThat(web.get("/v1/cluster/peers").expect(200).objects("peers")).isEmpty();
    }

    @Test
    void theCommandPrintsThePlainAddressWhereNoTokenIsNeeded(@TempDir Path home) throws Exception {
        ProcessBuilder command = ShellProcess.prepare(CLUSTER.servers(), home, "console");
        assertThat(CommandResult.run(command, home, new byte[0]).assertStatus(0).output())
                .isEqualTo(urls.get(0) + "/console\n");
    }
}
