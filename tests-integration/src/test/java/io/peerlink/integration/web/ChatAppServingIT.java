package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The chat app's static files. */
@Tag("parallel")
@Tag("extended")
final class ChatAppServingIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.shared();

    @RegisterExtension
    static final InProcessRouter WITHOUT_APP = InProcessRouter.own("web.chat = false");

    @RegisterExtension
    static final InProcessRouter COMMUNITY =
            InProcessRouter.own("access.issuers = [{ name = club, sign-in {} }]", "web.hosts = [chat.example.com]");

    /** The test client's own methods accept only the routes of the API. */
    private static WebResponse get(InProcessRouter router, String path, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(router.web().base() + path)).timeout(PATIENCE);
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = router.web().http().send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new WebResponse(response.statusCode(), response.headers(), response.body());
    }

    @Test
    void thePageAllowsOnlyItsOwnScriptsAndStyles() throws Exception {
        assertThat(get(ROUTER, "/chat").header("Location")).isEqualTo("chat/");
        assertThat(get(ROUTER, "/chat/").expect(200).header("Content-Security-Policy"))
                .startsWith("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' blob:;")
                .endsWith("frame-ancestors 'none'");
    }

    /** The JDK's client cannot set the header Host. */
    private static String headOf(String host, String path) throws IOException {
        URI base = URI.create(COMMUNITY.web().base());
        try (Socket socket = new Socket(base.getHost(), base.getPort())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream()
                    .write(("HEAD " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void aCommunitysHostOpensItsChat() throws Exception {
        assertThat(headOf("Chat.example.com:443", "/"))
                .startsWith("HTTP/1.1 302")
                .containsIgnoringCase("location: chat/");
        assertThat(headOf("chat.example.com", "/console"))
                .startsWith("HTTP/1.1 200")
                .contains("text/html");
        assertThat(get(COMMUNITY, "/").expect(200).body()).contains("console/main.js");
    }

    @Test
    void theScriptIsCompressedOnRequestAndRevalidated() throws Exception {
        WebResponse plain = get(ROUTER, "/chat/element.js").expect(200);
        WebResponse compressed = get(ROUTER, "/chat/element.js", "Accept-Encoding", "gzip, br");

        assertThat(plain.body()).contains("customElements.define");
        assertThat(compressed.header("Content-Encoding")).isEqualTo("gzip");
        get(ROUTER, "/chat/element.js", "Accept-Encoding", "gzip", "If-None-Match", compressed.header("ETag"))
                .expect(304);
    }

    @Test
    void theIconNeedsNoRevalidation() throws Exception {
        assertThat(get(ROUTER, "/chat/icon.svg").header("Cache-Control")).isEqualTo("max-age=86400");
    }

    @Test
    void theSettingRemovesTheAppAndKeepsTheConsole() throws Exception {
        get(WITHOUT_APP, "/chat/").expect(404);
        get(WITHOUT_APP, "/chat/element.js").expect(404);
        get(WITHOUT_APP, "/console/main.js").expect(200);
    }
}
