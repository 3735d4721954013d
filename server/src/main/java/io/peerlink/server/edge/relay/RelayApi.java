package io.peerlink.server.edge.relay;

import com.google.protobuf.Message;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.admin.BackupStream;
import io.peerlink.server.edge.api.Access;
import io.peerlink.server.edge.api.BackupApi;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operation.Trait;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.Routers;
import io.peerlink.server.raft.tunnel.Tunnel;
import io.peerlink.statemachine.MemoryBudget;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Serves calls on any router: locally where it can, and otherwise through the leader.
 *
 * <p>A request that names a router in {@code target_router_id} goes to that router. The other side is {@link
 * RelayEndpoint}, which never relays again.
 */
public final class RelayApi implements ClientApi, BackupApi, AutoCloseable {
    /** The memory budget for the requests of all calls that wait for a leader or for its response. */
    private static final int PENDING_BYTES_MAX = Math.toIntExact(MemoryBudget.fit(64 << 20));

    private static final int CALL_OVERHEAD_BYTES = 2 * 1024;

    private final RelayContext relay;
    private final Routers routers;
    private final LocalApi local;
    private final LeaderGate leadership;
    private final Semaphore pendingBytes = new Semaphore(PENDING_BYTES_MAX);
    private final Semaphore backups = new Semaphore(1);

    public RelayApi(EdgeContext edge, LocalApi local, Routers routers, Tunnel.Dialer dialer, RelayObserver observer) {
        this.relay = new RelayContext(
                edge.config(), edge.timer(), new LeaderTracker(routers, edge.timer()), dialer, observer);
        this.routers = routers;
        this.local = local;
        this.leadership = edge.leadership();
    }

    @Override
    public SessionCallbacks openSession(SessionTransport transport) {
        return local.openSession(transport);
    }

    @Override
    public OpenRequests requests() {
        return local.requests();
    }

    @Override
    public <Q extends Message, R extends Message> CompletableFuture<R> call(
            Operation<Q, R> operation, Q request, CallContext caller) {
        boolean leaderOnly = operation.needsLeader(leadership);
        if (!leaderOnly
                && (operation.is(Trait.CURRENT_REPLICA) || otherTarget(request).isEmpty())) {
            return local.call(operation, request, caller);
        }
        int bytes = request.getSerializedSize() + CALL_OVERHEAD_BYTES;
        return requests()
                .track(
                        operation,
                        () -> holding(
                                pendingBytes,
                                bytes,
                                () -> route(request, leaderOnly)
                                        .thenCompose(destination -> destination
                                                .map(other -> forward(other, operation, request, caller))
                                                .orElseGet(() -> local.call(operation, request, caller)))));
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> forward(
            Destination destination, Operation<Q, R> operation, Q request, CallContext caller) {
        local.requireFormatOfFields(request);
        CompletableFuture<CallContext> admitted = operation.access() == Access.OPERATOR
                ? local.admitForRelay(operation.method(), request, caller)
                : CompletableFuture.completedFuture(caller);
        return admitted.thenCompose(
                context -> new RelayedCall<>(relay, destination, operation, context).start(request));
    }

    @Override
    public CompletableFuture<Void> backup(BackupRequest request, CallContext caller, BackupStream.Sink sink) {
        requests().holdUntil(caller.closed());
        return route(
                        request,
                        !request.getMayLag() && request.getTargetRouterId().isEmpty())
                .thenCompose(destination -> destination
                        .map(other -> forwardBackup(other, request, caller, sink))
                        .orElseGet(() -> local.backup(request, caller, sink)));
    }

    private CompletableFuture<Void> forwardBackup(
            Destination destination, BackupRequest request, CallContext caller, BackupStream.Sink sink) {
        return local.admitForRelay(BackupApi.METHOD, request, caller)
                .thenCompose(context ->
                        holding(backups, 1, () -> new RelayedBackup(relay, destination, sink).start(request, context)));
    }

    /** Returns where the request must go; empty for this router. Waits briefly for an election to be decided. */
    private CompletableFuture<Optional<Destination>> route(Message request, boolean leaderOnly) {
        try {
            if (!leaderOnly) {
                return CompletableFuture.completedFuture(otherTarget(request).map(this::member));
            }
            CompletableFuture<Void> decided = new CompletableFuture<>();
            if (leadership.isLeading() || relay.leaders().refresh().isPresent()) {
                decided.complete(null);
            } else {
                leadership.whenDecided(() -> decided.complete(null));
            }
            return decided.thenApply(_ -> relay.leaders().refresh().map(Destination::leader));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the router that the request names, unless it is this one. */
    private Optional<String> otherTarget(Message request) {
        return Optional.ofNullable(request.getDescriptorForType().findFieldByName("target_router_id"))
                .map(field -> (String) request.getField(field))
                .filter(id -> !id.isEmpty() && !id.equals(relay.config().routerId()));
    }

    private Destination member(String id) {
        Member router = routers.member(id)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_ROUTER,
                        "no router " + ErrorMapper.printable(id) + " in this cluster",
                        "list the routers with: peerlink cluster members"));
        return new Destination(router, Optional.empty());
    }

    private <T> CompletableFuture<T> holding(Semaphore budget, int permits, Supplier<CompletableFuture<T>> task) {
        if (!budget.tryAcquire(permits)) {
            relay.observer().called(RelayObserver.CallResult.OVERLOADED);
            return CompletableFuture.failedFuture(
                    new RouterException(ErrorCode.OVERLOADED, "this router is relaying too many calls", "try again"));
        }
        return CompletableFuture.completedFuture(task)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> budget.release(permits));
    }

    /** Interrupts the calls that were relayed to the leader, and relays nothing more to it. */
    @Override
    public void close() {
        relay.leaders().close();
    }
}
