package io.peerlink.integration.notification;

import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.WebDrivers;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The app's pushes, mail and cookie in real browsers. The tests are in {@code tests-integration/js/app}. */
@Tag("extended")
final class AwayInBrowsersIT {
    private static final String URL = "https://chat.example.com";
    private static final int PUSH_PORT = LocalPorts.reserve();
    private static final MailRelay RELAY = new MailRelay();

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .with(Club.ISSUER)
            .with("push.allow = [\"http://127.0.0.1:" + PUSH_PORT + "\"]")
            .with(RELAY.config(URL));

    @TempDir
    private Path directory;

    @AfterAll
    static void stop() throws IOException {
        RELAY.close();
    }

    private Map<String, String> environment() {
        return Map.of("ROUTER_URLS", "http://" + CLUSTER.leader().webAddress(), "PUSH_PORT", String.valueOf(PUSH_PORT));
    }

    @Test
    void chromium() throws Exception {
        Tools.require("chromium");
        RELAY.onMail(mail -> {
            try {
                Files.writeString(
                        directory.resolve(mail.recipients().getFirst()),
                        mail.text().replace(URL, environment().get("ROUTER_URLS")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        NodeTests.run("app/away.js", directory, environment());
    }

    @Test
    void firefox() throws Exception {
        WebDrivers.firefox("app/firefox-push.js", directory, environment());
    }
}
