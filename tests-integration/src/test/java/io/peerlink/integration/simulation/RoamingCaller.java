package io.peerlink.integration.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.peerlink.protocol.v1.AcceptedSends;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.server.edge.api.CallContext;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Peers with API tokens whose calls go to any router, as behind a load balancer. They check what each router answers. */
final class RoamingCaller {
    static final String LINEARIZABLE = "I17 linearizable reads";
    static final String REVOCATIONS = "I31 revocations";

    private static final int SENDS = 2;

    private final Scheduler scheduler;
    private final Cluster cluster;
    private final List<Wait> revokedWaits = new ArrayList<>();
    private int guests;

    private record Guest(String name, String token, String tokenId) {}

    private record Wait(VirtualRouter router, CompletableFuture<ReceiveResponse> response) {}

    RoamingCaller(Scheduler scheduler, Cluster cluster) {
        this.scheduler = scheduler;
        this.cluster = cluster;
    }

    /** Starts a peer that registers, sends to itself, reads on every router, and revokes its token. It gives up if a change fails. */
    void visit() {
        String name = "guest" + guests++;
        call(
                        any(),
                        Operations.REGISTER,
                        RegisterRequest.newBuilder().setName(name).build(),
                        "")
                .thenAccept(created -> send(
                        new Guest(name, created.getToken(), created.getInfo().getId()), 1));
    }

    private void send(Guest guest, int number) {
        scheduler.after(
                scheduler.random().nextInt(700_000_000),
                () -> call(any(), Operations.SUBMIT, message(guest), guest.token())
                        .thenAccept(response -> {
                            require(
                                    response.getSent().getFirstMessageSequence() == number,
                                    ProposalCheck.NAME,
                                    "a send without a key was stored twice");
                            cluster.routers().forEach(router -> read(router, guest, response.getSent()));
                            if (number < SENDS) {
                                send(guest, number + 1);
                            } else {
                                poll(guest);
                            }
                        }));
    }

    private static SubmitRequest message(Guest guest) {
        return SubmitRequest.newBuilder()
                .setRequest(Request.newBuilder()
                        .setSend(Send.newBuilder().setTo(guest.name()).addBodies(ByteString.copyFromUtf8("hello"))))
                .build();
    }

    private void read(VirtualRouter router, Guest guest, AcceptedSends acknowledged) {
        GetStatusRequest request = GetStatusRequest.newBuilder()
                .setConversation(acknowledged.getConversation())
                .setSequence(acknowledged.getFirstMessageSequence())
                .build();
        call(router, Operations.GET_STATUS, request, guest.token())
                .whenComplete((status, failure) -> require(
                        !is(failure, ErrorCode.UNKNOWN_MESSAGE) && !is(failure, ErrorCode.UNKNOWN_CONVERSATION),
                        LINEARIZABLE,
                        router.process().name() + " lacks an acknowledged message"));
    }

    private void poll(Guest guest) {
        call(any(), Operations.RECEIVE, ReceiveRequest.getDefaultInstance(), guest.token())
                .thenAccept(page -> {
                    require(page.getItemsCount() == SENDS, LINEARIZABLE, "an inbox lacks an acknowledged message");
                    ReceiveRequest next = ReceiveRequest.newBuilder()
                            .setAfter(page.getCursor())
                            .setWaitMs(60_000)
                            .build();
                    List<Wait> waits = cluster.routers().stream()
                            .map(router -> new Wait(router, call(router, Operations.RECEIVE, next, guest.token())))
                            .toList();
                    waits.forEach(wait -> wait.response()
                            .whenComplete((items, failure) -> require(
                                    !is(failure, ErrorCode.CLUSTER_CHANGED),
                                    VirtualPeer.NO_FALSE_REFUSAL,
                                    "a valid cursor was refused")));
                    scheduler.after(scheduler.upTo(300_000_000), () -> revoke(guest, waits));
                });
    }

    private void revoke(Guest guest, List<Wait> waits) {
        call(
                        any(),
                        Operations.REVOKE_TOKEN,
                        RevokeTokenRequest.newBuilder().setId(guest.tokenId()).build(),
                        guest.token())
                .thenRun(() -> {
                    revokedWaits.addAll(waits);
                    for (VirtualRouter router : cluster.routers()) {
                        requireRefused(router, Operations.SUBMIT, message(guest), guest);
                        requireRefused(router, Operations.LIST_GROUPS, ListGroupsRequest.getDefaultInstance(), guest);
                        requireRefused(router, Operations.RECEIVE, ReceiveRequest.getDefaultInstance(), guest);
                    }
                });
    }

    private <Q extends Message, R extends Message> void requireRefused(
            VirtualRouter router, Operation<Q, R> operation, Q request, Guest guest) {
        call(router, operation, request, guest.token())
                .whenComplete((response, failure) ->
                        require(failure != null, REVOCATIONS, "a revoked token could call " + operation.method()));
    }

    /** Returns true if no running router still holds a poll of a revoked token. */
    boolean isSettled() {
        revokedWaits.forEach(wait -> require(
                !wait.response().isDone() || wait.response().isCompletedExceptionally(),
                REVOCATIONS,
                "a poll outlived its token"));
        return revokedWaits.stream()
                .allMatch(wait ->
                        wait.response().isDone() || wait.router().process().isDead());
    }

    private VirtualRouter any() {
        return cluster.routers()
                .get(scheduler.random().nextInt(cluster.routers().size()));
    }

    private <Q extends Message, R extends Message> CompletableFuture<R> call(
            VirtualRouter router, Operation<Q, R> operation, Q request, String token) {
        return call(router, operation, request, "", token)
                .whenComplete((response, failure) ->
                        require(!is(failure, ErrorCode.INTERNAL), operation.method(), String.valueOf(failure)));
    }

    /** Makes a call in the router's process, with a session token or an API token. */
    static <Q extends Message, R extends Message> CompletableFuture<R> call(
            VirtualRouter router, Operation<Q, R> operation, Q request, String sessionToken, String apiToken) {
        CallContext context = new CallContext(
                sessionToken,
                apiToken,
                ByteString.EMPTY,
                null,
                false,
                ByteString.EMPTY,
                peer -> {},
                new CompletableFuture<>());
        return CompletableFuture.completedFuture(request)
                .thenComposeAsync(
                        sent -> router.api().call(operation, sent, context),
                        task -> router.process().after(0, task))
                .whenComplete((response, failure) -> context.closed().complete(null));
    }

    private static boolean is(@Nullable Throwable failure, ErrorCode code) {
        return failure != null && ErrorMapper.error(failure).getCode() == code;
    }

    private void require(boolean holds, String invariant, String violation) {
        if (!holds) {
            scheduler.trace().complain(invariant + ": " + violation);
        }
    }
}
