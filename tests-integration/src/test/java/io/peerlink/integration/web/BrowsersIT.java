package io.peerlink.integration.web;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.WebDrivers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A member signs in to the chat app and sends a message, in each browser engine. {@link ChatAppIT} covers the rest of the app. */
final class BrowsersIT {
    @RegisterExtension
    static final InProcessRouter ROUTER = InProcessRouter.own("access.issuers += { name = club, sign-in {} }");

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireNode() {
        NodeTests.require();
    }

    @Test
    void chromium() throws Exception {
        Tools.require("chromium");

        NodeTests.run("app/basic.js", directory, Map.of("ROUTER_URLS", routerUrl()));
    }

    @Test
    @Tag("extended")
    void firefox() throws Exception {
        WebDrivers.firefox("app/other-browsers.js", directory, Map.of("ROUTER_URLS", routerUrl()));
    }

    @Test
    @Tag("extended")
    void webKit() throws Exception {
        WebDrivers.webKit("app/other-browsers.js", directory, Map.of("ROUTER_URLS", routerUrl()));
    }

    private static String routerUrl() {
        return ROUTER.web().base();
    }
}
