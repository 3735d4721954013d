package io.peerlink.integration.torture.history;

import java.util.List;

/** The protocol that a peer uses. Append only: the number is in the files. */
public enum Protocol {
    GRPC("gRPC"),
    WEBSOCKET("WebSocket"),
    HTTP("HTTP");

    private static final List<Protocol> BY_PEER = List.of(GRPC, WEBSOCKET, GRPC, HTTP);

    private final String label;

    Protocol(String label) {
        this.label = label;
    }

    /** Assigns gRPC, WebSocket and HTTP to peers in the ratio 2:1:1. */
    public static Protocol ofPeer(int peer) {
        return BY_PEER.get(peer % BY_PEER.size());
    }

    public static Protocol ofCode(int code) {
        return values()[code];
    }

    @SuppressWarnings("EnumOrdinal") // the constants are append only
    public int code() {
        return ordinal();
    }

    public String label() {
        return label;
    }
}
