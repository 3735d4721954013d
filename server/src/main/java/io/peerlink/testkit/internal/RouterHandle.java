package io.peerlink.testkit.internal;

import java.net.URI;
import java.nio.file.Path;

/** A running router. It is the only PeerLink type that both class loaders share, so it uses only JDK types. */
public interface RouterHandle {
    String address();

    URI webAddress();

    Path dataDirectory();

    void restart();

    void close();
}
