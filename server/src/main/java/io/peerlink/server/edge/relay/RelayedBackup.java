package io.peerlink.server.edge.relay;

import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.server.edge.admin.BackupStream;
import io.peerlink.server.edge.api.BackupApi;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.relay.RelayObserver.CallResult;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;

/** One backup that this router relays. It runs on its own thread, because the client's sink blocks. */
final class RelayedBackup implements Tunnel.Listener {
    private final RelayContext relay;
    private final Destination destination;
    private final BackupStream.Sink sink;
    private final CreditWindow window = new CreditWindow();

    /** Envelopes, then the tunnel's end. The credit window bounds it. */
    private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

    RelayedBackup(RelayContext relay, Destination destination, BackupStream.Sink sink) {
        this.relay = relay;
        this.destination = destination;
        this.sink = sink;
    }

    CompletableFuture<Void> start(BackupRequest request, CallContext caller) {
        byte[] open = Envelopes.call(relay.config(), BackupApi.METHOD, request, caller);
        Tunnel tunnel = relay.dialer().open(destination.router(), open, this);
        caller.closed().thenRun(tunnel::abort);
        return CompletableFuture.runAsync(() -> copy(tunnel), task -> {
                    Thread thread = new Thread(task, "backup-relay");
                    thread.setDaemon(true);
                    thread.start();
                })
                .whenComplete((done, failure) -> tunnel.abort());
    }

    private void copy(Tunnel tunnel) {
        try {
            boolean started = false;
            Object event = events.take();
            for (; event instanceof Envelope envelope; event = events.take()) {
                if (envelope.hasError()) {
                    relay.observer().called(CallResult.ANSWERED);
                    throw Envelopes.failure(envelope);
                }
                if (!envelope.hasData()) {
                    continue;
                }
                started = true;
                if (!sink.send(Envelopes.parse(BackupPart.parser(), envelope.getData()))) {
                    relay.observer().called(CallResult.CANCELLED);
                    return;
                }
                window.consume(tunnel, CreditWindow.cost(envelope.getData()));
            }
            finish((Tunnel.End) event, started);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("the router is stopping", e);
        }
    }

    private void finish(Tunnel.End end, boolean started) {
        if (end == Tunnel.End.COMPLETED) {
            relay.observer().called(CallResult.ANSWERED);
            return;
        }
        relay.observer().called(end == Tunnel.End.BROKEN ? CallResult.INTERRUPTED : CallResult.NOT_SENT);
        // After NOT_LEADER a client would start again, in a directory that is no longer empty.
        throw started
                ? new RouterException(
                        ErrorCode.ROUTER_UNREACHABLE,
                        "the connection to " + destination.router().id() + " broke during the backup",
                        "try again with an empty directory")
                : destination.unavailable(relay.leaders());
    }

    @Override
    public void onMessage(byte[] message) {
        relay.observer().received(message.length);
        events.add(Envelopes.parse(message));
    }

    @Override
    public void onEnd(Tunnel.End end) {
        events.add(end);
    }
}
