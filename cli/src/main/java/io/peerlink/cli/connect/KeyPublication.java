package io.peerlink.cli.connect;

import io.peerlink.cli.output.TerminalText;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the encryption key to be published after a registration or a key rotation. */
public final class KeyPublication {
    private static final Logger LOGGER = LoggerFactory.getLogger(KeyPublication.class);
    private static final Duration CLIENT_GRACE = Duration.ofSeconds(2);

    private KeyPublication() {}

    /**
     * Waits until the key is published, so that other peers can send encrypted messages at once. A failure only logs a warning, because the
     * registration or rotation has succeeded and the next shell publishes the key.
     *
     * @param limit the client's request timeout; this method waits slightly longer, to report the client's own error
     */
    public static void await(PeerLinkClient client, Duration limit) {
        try {
            client.keyPublished().get(limit.plus(CLIENT_GRACE).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            note(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        } catch (TimeoutException e) {
            note("no response within " + limit.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            note("interrupted");
        }
    }

    /** Warns that the key is not published yet. */
    public static void note(String why) {
        LOGGER.warn("the encryption key is not published yet: {}", TerminalText.neutralise(why));
    }
}
