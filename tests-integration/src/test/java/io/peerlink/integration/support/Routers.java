package io.peerlink.integration.support;

import java.util.List;

/** The routers of a test, as a client sees them. */
public interface Routers {
    /** Returns the client addresses of all routers. */
    List<String> servers();
}
