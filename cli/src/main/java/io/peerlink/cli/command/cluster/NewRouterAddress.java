package io.peerlink.cli.command.cluster;

import io.peerlink.client.admin.RouterInfo.RouterAddress;
import picocli.CommandLine.Option;

/** The addresses of a router to add, which must match its configuration. */
final class NewRouterAddress {
    @Option(
            names = "--client",
            required = true,
            paramLabel = "HOST:PORT",
            description = "the new router's client address")
    private String client = "";

    @Option(names = "--raft", required = true, paramLabel = "HOST:PORT", description = "the new router's Raft address")
    private String raft = "";

    RouterAddress of(String routerId, boolean listener) {
        return new RouterAddress(routerId, client, raft, listener);
    }
}
