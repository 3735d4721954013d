package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.identity.Identity;
import java.nio.file.Files;
import java.nio.file.Path;

/** Enables end-to-end encryption on a client, with the keys of this machine. */
public final class EndToEnd {
    private EndToEnd() {}

    /** Enables end-to-end encryption, with its key files in the identity directory. */
    public static ClientBuilder enable(ClientBuilder peer) {
        return peer.endToEnd(Identity.defaultDirectory());
    }

    /** Enables end-to-end encryption for a one-shot command. It keeps the published key, so the peer's main device can still decrypt. */
    public static ClientBuilder enableVisiting(ClientBuilder peer) {
        if (Secrets.peerToken().isPresent()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "end-to-end encryption needs the peer's key, not a token",
                    "unset PEERLINK_TOKEN");
        }
        return peer.endToEndVisiting(Identity.defaultDirectory());
    }

    /** Enables end-to-end encryption unless the identity directory is read-only. For commands that decrypt if they can. */
    public static ClientBuilder enableIfWritable(ClientBuilder peer, boolean visiting) {
        Path directory = Identity.defaultDirectory();
        if (Files.isDirectory(directory) && !Files.isWritable(directory)) {
            return peer;
        }
        return visiting ? peer.endToEndVisiting(directory) : enable(peer);
    }
}
