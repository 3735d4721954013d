package io.peerlink.server.edge.web.routes.websocket;

import io.peerlink.protocol.v1.Hello;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a long frame into several WebSocket messages. A browser reports only whole messages, so without pieces a page
 * cannot tell a slow link from a dead one.
 */
final class FramePieces {
    /** A piece of this size takes half a second at 64 kbit/s. */
    private static final int CHARACTERS_MAX = 4096;

    private static final String AGENT_SUFFIX = " pieces/1";

    private FramePieces() {}

    static boolean areRequestedBy(Hello hello) {
        return hello.getAgent().endsWith(AGENT_SUFFIX);
    }

    /**
     * Splits a frame. The last piece starts with "." and the others with "+". A short frame is unchanged, except for {@code Attached},
     * whose prefix tells a JavaScript client of version 0.8.0 that this router supports pieces.
     */
    static List<String> split(String json, boolean attached) {
        if (json.length() <= CHARACTERS_MAX && !attached) {
            return List.of(json);
        }
        List<String> pieces = new ArrayList<>();
        int start = 0;
        while (json.length() - start > CHARACTERS_MAX) {
            int end = start + CHARACTERS_MAX;
            if (Character.isLowSurrogate(json.charAt(end))) {
                end--;
            }
            pieces.add("+" + json.substring(start, end));
            start = end;
        }
        pieces.add("." + json.substring(start));
        return List.copyOf(pieces);
    }
}
