package io.peerlink.integration.web;

import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.InProcessRouter;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        Tools.require("firefox-esr", "geckodriver");

        runThroughWebDriver(
                "firefox",
                "geckodriver",
                "--binary",
                Tools.find("firefox-esr").orElseThrow().toString());
    }

    @Test
    @Tag("extended")
    void webKit() throws Exception {
        Tools.require("WebKitWebDriver", "xvfb-run");

        runThroughWebDriver("webkit", "xvfb-run", "--auto-servernum", "WebKitWebDriver");
    }

    private void runThroughWebDriver(String browser, String... command) throws IOException, InterruptedException {
        int port = LocalPorts.reserve();
        List<String> words = new ArrayList<>(List.of(command));
        words.add("--port=" + port);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("driver.log").toFile());
        builder.environment().putAll(Map.of("HOME", directory.toString(), "TMPDIR", directory.toString()));
        Process driver = builder.start();
        try {
            await().ignoreExceptions().untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
            NodeTests.run(
                    "app/other-browsers.js",
                    directory,
                    Map.of(
                            "ROUTER_URLS",
                            routerUrl(),
                            "BROWSER",
                            browser,
                            "WEBDRIVER_URL",
                            "http://127.0.0.1:" + port));
        } finally {
            List<ProcessHandle> children = driver.descendants().toList();
            children.forEach(ProcessHandle::destroy);
            driver.destroy();
            children.forEach(child -> child.onExit().join());
            driver.waitFor();
        }
    }

    private static String routerUrl() {
        return ROUTER.web().base();
    }
}
