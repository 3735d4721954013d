package io.peerlink.integration.cli;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.peerlink.integration.support.ShellProcess;
import java.util.Optional;

/** Calls the tools of a {@code peerlink mcp} process. JSON arguments may use single quotes. */
final class McpLines {
    private final ShellProcess server;
    private int id;

    McpLines(ShellProcess server) {
        this.server = server;
        request(
                "initialize",
                "{'protocolVersion':'2025-11-25','capabilities':{},'clientInfo':{'name':'t','version':'1'}}");
        server.type("{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}");
    }

    /** Returns the line of the response. */
    String call(String tool, String arguments) {
        return request("tools/call", "{'name':'" + tool + "','arguments':" + arguments + "}");
    }

    private String request(String method, String parameters) {
        String field = "\"id\":" + ++id + ",";
        server.type(("{'jsonrpc':'2.0'," + field + "'method':'" + method + "','params':" + parameters + "}")
                .replace('\'', '"'));
        return await().atMost(PATIENCE)
                .until(
                        () -> server.output().stream()
                                .filter(line -> line.contains(field))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}
