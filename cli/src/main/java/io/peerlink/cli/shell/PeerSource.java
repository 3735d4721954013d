package io.peerlink.cli.shell;

import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.cli.connect.KeyPublication;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ConnectionListener;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.time.Duration;

/** Creates attached clients for the shell. Tests substitute their own implementation. */
interface PeerSource {
    /** The minimum request timeout of a shell. */
    Duration REQUEST_TIMEOUT_MIN = Duration.ofSeconds(30);

    /** Whether this machine has a key for the name. */
    boolean hasKey(String name);

    /**
     * Attaches as the named peer, and blocks until the attach succeeds or fails.
     *
     * @param register true to create a key and register the name if necessary
     * @throws io.peerlink.client.PeerLinkException if the attach fails
     */
    PeerLinkClient attach(String name, boolean register, ConnectionListener connections);

    /** Raises a short {@code --timeout} to the minimum, so that a shell's requests survive a leader change. */
    static Duration requestTimeout(Duration given) {
        return given.compareTo(REQUEST_TIMEOUT_MIN) < 0 ? REQUEST_TIMEOUT_MIN : given;
    }

    /** Returns a source for the cluster in the options, using this machine's keys. */
    static PeerSource of(CommonOptions options) {
        return new PeerSource() {
            @Override
            public boolean hasKey(String name) {
                return Identity.exists(Identity.defaultDirectory(), name);
            }

            @Override
            public PeerLinkClient attach(String name, boolean register, ConnectionListener connections) {
                ClientBuilder builder = register
                        ? options.peers().newPeer(name)
                        : options.peers().existingPeer(name);
                PeerLinkClient client = EndToEnd.enable(builder)
                        .connectionListener(connections)
                        .requestTimeout(requestTimeout(options.timeout()))
                        .build();
                try {
                    client.connect();
                    if (register) {
                        // Once "Registered" is printed, other peers must be able to send encrypted messages.
                        KeyPublication.await(client, requestTimeout(options.timeout()));
                    }
                    return client;
                } catch (RuntimeException e) {
                    client.close();
                    throw e;
                }
            }
        };
    }
}
