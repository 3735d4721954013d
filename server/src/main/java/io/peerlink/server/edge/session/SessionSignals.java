package io.peerlink.server.edge.session;

import static io.peerlink.text.FieldLimits.WATCHED_CHANNELS_MAX;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.signal.Watcher;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Connects one session to {@link Signals}: its peer's presence, its requests, and its {@code Watch} frames. Thread-safe. */
final class SessionSignals {
    private final Signals signals;
    private final Principal principal;
    private final Watcher watcher;
    private boolean connected;
    private boolean closed;

    SessionSignals(Signals signals, Principal principal, FrameWriter writer) {
        this.signals = signals;
        this.principal = principal;
        this.watcher = new Watcher(principal.peer(), principal.has(Scope.SELF), writer::isWritable, writer::write);
    }

    synchronized void open() {
        if (!closed) {
            connected = true;
            signals.connected(principal.peer());
        }
    }

    /** Completes once the selection is in force, or fails with the reason to end the stream. */
    CompletableFuture<Void> watch(Watch watch) {
        try {
            Permissions.require(principal, Scope.RECEIVE);
            if (watch.getPresenceOfCount() > Signals.WATCHED_MAX) {
                throw new RouterException(
                        ErrorCode.BAD_REQUEST, "too many peers to watch (limit 1,000)", "watch fewer peers");
            }
            if (watch.getChannelsCount() > WATCHED_CHANNELS_MAX) {
                throw new RouterException(
                        ErrorCode.BAD_REQUEST,
                        "too many channels to watch (limit 100)",
                        "watch only those that are on screen");
            }
            List<String> peers = watch.getPresenceOfList().stream()
                    .map(Names::require)
                    .distinct()
                    .toList();
            return signals.watch(
                    watcher,
                    (watch.hasMaxBody() ? Watch.newBuilder().setMaxBody(watch.getMaxBody()) : Watch.newBuilder())
                            .setOwnActivity(watch.getOwnActivity())
                            .setTyping(watch.getTyping())
                            .setChanges(watch.getChanges())
                            .setThreads(watch.getThreads())
                            .setUpdates(watch.getUpdates())
                            .setCancelledJobs(watch.getCancelledJobs())
                            .addAllPresenceOf(peers)
                            .addAllChannels(watch.getChannelsList().stream()
                                    .map(Names::require)
                                    .distinct()
                                    .toList())
                            .build());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    void committed(Command command, List<Outcome.RequestRun> runs) {
        signals.committed(principal.peer(), watcher, command, runs);
    }

    synchronized void close() {
        closed = true;
        signals.close(watcher);
        if (connected) {
            connected = false;
            signals.disconnected(principal.peer());
        }
    }
}
