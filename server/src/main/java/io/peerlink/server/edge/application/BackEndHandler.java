package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.AddMembersResponse;
import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.GrantBackEndResponse;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.UserResponse;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.WritePath;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@code BackEnds} service and the operator's grant. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class BackEndHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackEndHandler.class);

    private final ServerConfig config;
    private final WritePath writes;

    public BackEndHandler(ServerConfig config, WritePath writes) {
        this.config = config;
        this.writes = writes;
    }

    /** Grants or revokes for an authenticated operator. */
    public CompletableFuture<GrantBackEndResponse> grant(GrantBackEndRequest request) {
        String peer = Names.require(request.getPeer());
        if (!request.getIssuer().isEmpty() && issuer(request.getIssuer()).isEmpty()) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "no issuer is named \"" + ErrorMapper.printable(request.getIssuer()) + '"',
                    "use a name from access.issuers");
        }
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(writes.batcher(), CommandBatcher.ROUTER, ApplicationMapper.grant(peer, request.getIssuer()))
                .thenApply(done -> GrantBackEndResponse.getDefaultInstance());
    }

    public CompletableFuture<UserResponse> putUser(Principal caller, PutUserRequest request) {
        admit(caller);
        Issuer issuer = requireIssuer(request.getIssuer());
        String name = name(issuer, request.getSubject());
        return CommandFuture.repeatable(Outcome.Registered.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.peer(),
                        ApplicationMapper.putUser(caller, config.access(), issuer, name, request))
                .thenApply(user -> UserResponse.newBuilder()
                        .setName(name)
                        .setCreated(user.created())
                        .build());
    }

    public CompletableFuture<UserResponse> eraseUser(Principal caller, EraseUserRequest request) {
        admit(caller);
        Issuer issuer = requireIssuer(request.getIssuer());
        String name = name(issuer, request.getSubject());
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(writes.batcher(), caller.peer(), ApplicationMapper.eraseUser(caller, issuer, name))
                .thenApply(done -> {
                    LOGGER.info("erasing peer {} at the request of back end {}", name, caller.peer());
                    return UserResponse.newBuilder().setName(name).build();
                });
    }

    public CompletableFuture<AddMembersResponse> addMembers(Principal caller, AddMembersRequest request) {
        PeerQuota quota = admit(caller);
        return CommandFuture.repeatable(Outcome.MembersAdded.class, writes.mapper())
                .submit(writes.batcher(), caller.peer(), ApplicationMapper.addMembers(caller, request, config.limits()))
                .thenApply(result -> {
                    quota.chargeRequests(request.getPeersCount(), 0);
                    AddMembersResponse.Builder response =
                            AddMembersResponse.newBuilder().setAdded(result.added());
                    result.skipped()
                            .forEach((peer, reason) -> response.addSkippedBuilder()
                                    .setPeer(peer)
                                    .setError(writes.mapper().error(reason)));
                    return response.build();
                });
    }

    private PeerQuota admit(Principal caller) {
        String peer = caller.peer();
        return writes.admission().admit(peer, 0, 1);
    }

    private Optional<Issuer> issuer(String name) {
        return config.access().issuers().stream()
                .filter(issuer -> issuer.name().equals(name))
                .findFirst();
    }

    private Issuer requireIssuer(String name) {
        return issuer(name).orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.NOT_A_BACK_END)));
    }

    private static String name(Issuer issuer, String subject) {
        return issuer.peerName(subject)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_NAME,
                        issuer.deriveNames()
                                ? "the subject must be text of 1 to 255 characters"
                                : "the subject is not a peer name in lower case, and derive-names is false",
                        "pass the value of the name claim in the user's JWTs"));
    }
}
