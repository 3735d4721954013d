package io.peerlink.server.edge.relay;

import com.google.protobuf.Message;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operation.Trait;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.relay.RelayObserver.CallResult;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One unary call that this router relays.
 *
 * <p>The call has no deadline of its own. Its tunnel stays open until the client has read the response, so the leader's
 * limits on unread responses also bound this router's memory.
 */
final class RelayedCall<Q extends Message, R extends Message> implements Tunnel.Listener {
    /** A former leader can still report the outcome of a write, such as the transfer of its leadership. */
    private static final long WRITE_GRACE_MS = 1_000;

    private final RelayContext relay;
    private final Destination destination;
    private final Operation<Q, R> operation;
    private final CallContext caller;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final AtomicBoolean settled = new AtomicBoolean();

    RelayedCall(RelayContext relay, Destination destination, Operation<Q, R> operation, CallContext caller) {
        this.relay = relay;
        this.destination = destination;
        this.operation = operation;
        this.caller = caller;
    }

    CompletableFuture<R> start(Q request) {
        byte[] open = Envelopes.call(relay.config(), operation.method(), request, caller);
        Tunnel tunnel = relay.dialer().open(destination.router(), open, this);
        relay.observer().sent(open.length);
        destination.tenure().ifPresent(tenure -> {
            Runnable watcher = () -> onLeaderChanged(tunnel);
            tenure.watch(watcher);
            result.whenComplete((response, failure) -> tenure.unwatch(watcher));
        });
        caller.closed().thenRun(() -> {
            fail(CallResult.CANCELLED);
            tunnel.finish();
        });
        return result;
    }

    private void onLeaderChanged(Tunnel tunnel) {
        if (operation.is(Trait.READ_ONLY)) {
            tunnel.abort();
            return;
        }
        try {
            relay.timer().schedule(tunnel::abort, WRITE_GRACE_MS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException stopping) {
            tunnel.abort();
        }
    }

    @Override
    public void onMessage(byte[] message) {
        relay.observer().received(message.length);
        Envelope envelope = Envelopes.parse(message);
        switch (envelope.getKindCase()) {
            case AUTHENTICATED -> caller.onAuthenticated().accept(envelope.getAuthenticated());
            case DATA -> {
                R response = operation.asResponse(
                        Envelopes.parse(operation.response().getParserForType(), envelope.getData()));
                if (settle(CallResult.ANSWERED)) {
                    result.complete(response);
                }
            }
            case ERROR -> {
                RouterException failure = Envelopes.failure(envelope);
                if (settle(CallResult.ANSWERED)) {
                    result.completeExceptionally(failure);
                }
            }
            case OPEN, CREDIT, KIND_NOT_SET -> {}
        }
    }

    @Override
    public void onEnd(Tunnel.End end) {
        fail(end == Tunnel.End.UNSENT ? CallResult.NOT_SENT : CallResult.INTERRUPTED);
    }

    private void fail(CallResult how) {
        if (!settle(how)) {
            return;
        }
        result.completeExceptionally(
                how == CallResult.NOT_SENT || operation.is(Trait.READ_ONLY)
                        ? destination.unavailable(relay.leaders())
                        : new RouterException(
                                ErrorCode.OUTCOME_UNKNOWN,
                                "the request was relayed to "
                                        + destination.router().id() + ", which did not respond",
                                "repeat a send with the same idempotency key; otherwise check whether the request took effect"));
    }

    private boolean settle(CallResult how) {
        boolean first = settled.compareAndSet(false, true);
        if (first) {
            relay.observer().called(how);
        }
        return first;
    }
}
