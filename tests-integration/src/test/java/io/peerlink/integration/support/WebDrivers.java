package io.peerlink.integration.support;

import static org.awaitility.Awaitility.await;

import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs a Node.js test against a browser that Playwright cannot drive. The test gets the variables BROWSER and WEBDRIVER_URL. */
public final class WebDrivers {
    private WebDrivers() {}

    public static void firefox(String file, Path directory, Map<String, String> environment)
            throws IOException, InterruptedException {
        Tools.require("firefox-esr", "geckodriver");
        List<String> command = List.of(
                "geckodriver",
                "--binary",
                Tools.find("firefox-esr").orElseThrow().toString());
        run("firefox", command, file, directory, environment);
    }

    public static void webKit(String file, Path directory, Map<String, String> environment)
            throws IOException, InterruptedException {
        Tools.require("WebKitWebDriver", "xvfb-run");
        run("webkit", List.of("xvfb-run", "--auto-servernum", "WebKitWebDriver"), file, directory, environment);
    }

    private static void run(
            String browser, List<String> command, String file, Path directory, Map<String, String> environment)
            throws IOException, InterruptedException {
        NodeTests.require();
        int port = LocalPorts.reserve();
        List<String> words = new ArrayList<>(command);
        words.add("--port=" + port);
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("driver.log").toFile());
        builder.environment().putAll(Map.of("HOME", directory.toString(), "TMPDIR", directory.toString()));
        Process driver = builder.start();
        try {
            await().ignoreExceptions().untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
            Map<String, String> variables = new HashMap<>(environment);
            variables.putAll(Map.of("BROWSER", browser, "WEBDRIVER_URL", "http://127.0.0.1:" + port));
            NodeTests.run(file, directory, variables);
        } finally {
            List<ProcessHandle> children = driver.descendants().toList();
            children.forEach(ProcessHandle::destroy);
            driver.destroy();
            children.forEach(child -> child.onExit().join());
            driver.waitFor();
        }
    }
}
