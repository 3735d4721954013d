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

    /** Of every four peers, two use gRPC, one uses WebSocket and one uses HTTP. */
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
