package io.peerlink.server.edge.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.peerlink.protocol.v1.BackupPart;
import io.peerlink.protocol.v1.BackupRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.relay.v1.Open;
import io.peerlink.server.edge.api.BackupApi;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** A unary call or a backup that another router relayed to this one. The events of its tunnel arrive on one relay thread. */
final class ServedCall {
    private final LeaderGate leadership;
    private final LocalApi local;
    private final Tunnel tunnel;
    private final CallContext caller;
    private final CreditWindow window = new CreditWindow();

    /** Released when credit arrives or the client has gone. */
    private final Semaphore wakeUps = new Semaphore(0);

    ServedCall(LeaderGate leadership, LocalApi local, Tunnel tunnel, Open open) {
        this.leadership = leadership;
        this.local = local;
        this.tunnel = tunnel;
        this.caller = new CallContext(
                open.getSessionToken(),
                open.getBearerToken(),
                open.getOperatorProof(),
                Envelopes.clientAddress(open),
                open.getProxied(),
                open.getChannelBinding(),
                peer -> tunnel.send(
                        Envelope.newBuilder().setAuthenticated(peer).build().toByteArray()),
                new CompletableFuture<>(),
                open.getRouterId(),
                open.getLocalOperator());
    }

    ServedCall start(Open open) {
        Optional<Operation<?, ?>> operation = Operations.named(open.getMethod());
        if (operation.isPresent()) {
            call(operation.get(), open.getRequest());
        } else if (open.getMethod().equals(BackupApi.METHOD)) {
            backup(Envelopes.parse(BackupRequest.parser(), open.getRequest()));
        } else {
            tunnel.send(Envelopes.error(new RouterException(
                    ErrorCode.UPGRADE_PENDING,
                    "the serving router's version does not support " + open.getMethod(),
                    "retry when every router runs the new version")));
        }
        return this;
    }

    private <Q extends Message, R extends Message> void call(Operation<Q, R> operation, ByteString bytes) {
        Q request = operation.asRequest(Envelopes.parse(operation.request().getParserForType(), bytes));
        Runnable execute = () -> local.call(operation, request, caller)
                .whenComplete((response, failure) -> tunnel.send(
                        failure == null ? Envelopes.data(response.toByteString()) : Envelopes.error(failure)));
        if (operation.needsLeader(leadership)) {
            // Followers learn of a new leader shortly before it is ready to serve.
            leadership.whenDecided(execute);
        } else {
            execute.run();
        }
    }

    private void backup(BackupRequest request) {
        local.backup(request, caller, this::sendPart).whenComplete((done, failure) -> {
            if (failure != null) {
                tunnel.send(Envelopes.error(failure));
            }
            tunnel.finish();
        });
    }

    /** Needs no timeout: the relaying router aborts the tunnel if its client stalls. */
    private boolean sendPart(BackupPart part) throws InterruptedException {
        while (!window.isOpen() && !caller.closed().isDone()) {
            wakeUps.acquire();
        }
        if (caller.closed().isDone()) {
            return false;
        }
        window.send(tunnel, part.toByteString());
        return true;
    }

    void onEnvelope(Envelope envelope) {
        window.credit(envelope.getCredit());
        wakeUps.release();
    }

    void onFinish() {
        onEnd();
        tunnel.finish();
    }

    void onEnd() {
        caller.closed().complete(null);
        wakeUps.release();
    }
}
