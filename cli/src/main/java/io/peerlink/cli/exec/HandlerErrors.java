package io.peerlink.cli.exec;

import io.peerlink.cli.connect.ClusterWait;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.output.TerminalText;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.Job;
import io.peerlink.client.PeerLinkException;
import org.slf4j.LoggerFactory;

/** Logs a client's errors, except failed attempts, which the commands print as events. */
public final class HandlerErrors implements ErrorListener {
    @Override
    public void handlerFailed(IncomingMessage message, Throwable error) {
        log(error);
    }

    @Override
    public void jobFailed(Job job, Throwable error) {
        log(error);
    }

    @Override
    public void failed(PeerLinkException error) {
        if (Failure.isTemporary(error)) {
            ClusterWait.noteRefusal(error);
            return;
        }
        LoggerFactory.getLogger(HandlerErrors.class)
                .warn("{} {}", error.code(), TerminalText.neutralise(String.valueOf(error.getMessage())));
    }

    private static void log(Throwable error) {
        if (!(error instanceof AttemptFailedException)) {
            LoggerFactory.getLogger(HandlerErrors.class).warn("the handler failed", error);
        }
    }
}
