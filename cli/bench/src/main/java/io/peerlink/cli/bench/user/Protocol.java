package io.peerlink.cli.bench.user;

/** How users reach the routers. */
public enum Protocol {
    WEBSOCKET,
    GRPC
}
