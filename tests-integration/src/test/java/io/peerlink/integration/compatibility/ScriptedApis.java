package io.peerlink.integration.compatibility;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.integration.structure.Checkout;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Extracts the APIs that only a running program can list: the JavaScript and Python clients' exports and the MCP tools. */
final class ScriptedApis {
    private static final long SECONDS_MAX = 60;
    private static final String LIST_TOOLS = """
            {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},\
            "clientInfo":{"name":"baseline","version":"1"}}}
            {"jsonrpc":"2.0","method":"notifications/initialized"}
            {"jsonrpc":"2.0","id":2,"method":"tools/list"}
            """;

    private ScriptedApis() {}

    /** @param client the directory of the npm package */
    static Signatures javaScript(Path client) throws IOException {
        Path script = Checkout.root().resolve("tests-integration/js/compatibility/exports.js");
        return list("node", script.toString(), client.toString());
    }

    /** Lists parameters in the form of {@link JsonApi}, whose rules for required ones apply. */
    static Signatures python(Path client) throws IOException {
        Path script = Checkout.root().resolve("client/python/tests/list_api.py");
        return list("python3", "-B", script.toString(), client.resolve("src").toString());
    }

    private static Signatures list(String... command) throws IOException {
        Process script = start(new ProcessBuilder(command));
        Signatures api = new Signatures();
        try (BufferedReader output = script.inputReader(StandardCharsets.UTF_8)) {
            output.lines().map(line -> line.split("\t", 2)).forEach(pair -> api.add(pair[0], pair[1]));
        }
        if (script.onExit().join().exitValue() != 0) {
            throw new IOException("cannot list the exports with " + String.join(" ", command));
        }
        return api;
    }

    /** The server lists its tools without a router, so it gets an address at which nothing responds. */
    static Signatures mcpTools(Path distribution) throws IOException {
        Path home = Files.createTempDirectory("peerlink-mcp");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ProcessBuilder command = new ProcessBuilder(
                    distribution.resolve("bin/peerlink").toString(),
                    "--servers=127.0.0.1:" + silent.getLocalPort(),
                    "--timeout=100ms",
                    "--id=baseline",
                    "mcp");
            command.environment().put("XDG_DATA_HOME", home.toString());
            Process server = start(command);
            try {
                return listTools(server);
            } finally {
                server.destroyForcibly().onExit().join();
                CheckpointFiles.delete(home);
            }
        }
    }

    private static Signatures listTools(Process server) throws IOException {
        server.getOutputStream().write(LIST_TOOLS.getBytes(StandardCharsets.UTF_8));
        server.getOutputStream().flush();
        JsonObject result = server.inputReader(StandardCharsets.UTF_8)
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("result"))
                .filter(found -> found != null && found.has("tools"))
                .findFirst()
                .orElseThrow(() -> new IOException("the MCP server listed no tools"));
        return JsonApi.ofMcpTools(result.getAsJsonArray("tools"));
    }

    private static Process start(ProcessBuilder command) throws IOException {
        Process process = command.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        CompletableFuture.delayedExecutor(SECONDS_MAX, TimeUnit.SECONDS).execute(process::destroyForcibly);
        return process;
    }
}
