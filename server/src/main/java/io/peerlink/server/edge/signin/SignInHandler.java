package io.peerlink.server.edge.signin;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.EndPeerSignInsRequest;
import io.peerlink.protocol.v1.EndSignInsRequest;
import io.peerlink.protocol.v1.EndSignInsResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ListPeerSignInsRequest;
import io.peerlink.protocol.v1.ListSignInMethodsResponse;
import io.peerlink.protocol.v1.ListSignInsResponse;
import io.peerlink.protocol.v1.PreviewSignInLinkRequest;
import io.peerlink.protocol.v1.PreviewSignInLinkResponse;
import io.peerlink.protocol.v1.SignInRequest;
import io.peerlink.protocol.v1.SignInResponse;
import io.peerlink.protocol.v1.StartSignInRequest;
import io.peerlink.protocol.v1.StartSignInResponse;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.server.edge.SignInObserver.Method;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.SignInMapper;
import io.peerlink.server.edge.protocol.TokenMapper;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signs users in, and lists and ends their sign-ins. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class SignInHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(SignInHandler.class);

    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;
    private final SignInGrants grants;
    private final LinkSignIn links;
    private final ProviderSignIn providers;

    public SignInHandler(EdgeContext context, WritePath writes, LinearizableReads reads) {
        this.config = context.config();
        this.writes = writes;
        this.reads = reads;
        this.grants =
                new SignInGrants(writes, context.random(), context.observer().signIns());
        this.links = new LinkSignIn(config, grants, reads, context.work());
        this.providers = new ProviderSignIn(config, grants, context.issuers(), reads, context.clock(), context.work());
    }

    public ListSignInMethodsResponse methods() {
        ListSignInMethodsResponse.Builder response =
                ListSignInMethodsResponse.newBuilder().setHistory(Long.toHexString(reads.read(StateView::epoch)));
        config.access().issuers().stream()
                .filter(issuer -> issuer.signIn().isPresent())
                .forEach(issuer -> response.addIssuersBuilder()
                        .setName(issuer.name())
                        .setMail(config.notifications().signsInByMail(issuer))
                        .setProvider(issuer.provider()
                                .map(SignInSettings.Provider::label)
                                .orElse("")));
        return response.build();
    }

    public CompletableFuture<PreviewSignInLinkResponse> preview(
            PreviewSignInLinkRequest request, @Nullable SocketAddress remote) {
        return links.preview(request, remote);
    }

    public CompletableFuture<StartSignInResponse> start(StartSignInRequest request) {
        return providers.start(request);
    }

    public CompletableFuture<SignInResponse> signIn(SignInRequest request, @Nullable SocketAddress remote) {
        TokenMapper.requireLabel(request.getLabel());
        return switch (request.getProofCase()) {
            case LINK -> grants.counted(Method.LINK, () -> links.redeem(request, remote));
            case CODE -> grants.counted(Method.PROVIDER, () -> providers.finish(request, remote));
            case PROOF_NOT_SET ->
                throw new RouterException(
                        ErrorCode.BAD_REQUEST, "the request has neither a link nor a code", "pass one of them");
        };
    }

    public static ListSignInsResponse list(Principal caller, StateView view) {
        return list(view, caller.peer(), caller.tokenHash());
    }

    public static ListSignInsResponse listAsOperator(StateView view, ListPeerSignInsRequest request) {
        String peer = Names.require(request.getPeer());
        if (view.jwtOwner(peer).isEmpty()) {
            throw new RouterException(ErrorMapper.error(Rejection.UNKNOWN_NAME));
        }
        return list(view, peer, ByteString.EMPTY);
    }

    private static ListSignInsResponse list(StateView view, String peer, ByteString current) {
        long nowMs = view.clockMs();
        return ListSignInsResponse.newBuilder()
                .addAllSignIns(view.tokens(peer).stream()
                        .filter(token -> token.isSignIn() && !token.hasExpired(nowMs))
                        .sorted(Comparator.comparingLong(StateView.TokenView::createdAtMs))
                        .map(token -> SignInMapper.info(token, token.hash().equals(current)))
                        .toList())
                .build();
    }

    public CompletableFuture<EndSignInsResponse> signOut(Principal caller) {
        String id = caller.tokenHash().isEmpty() ? "" : ApiTokens.id(caller.tokenHash());
        return end(caller, EndSignInsRequest.newBuilder().setId(id).build());
    }

    public CompletableFuture<EndSignInsResponse> end(Principal caller, EndSignInsRequest request) {
        Command command = SignInMapper.end(caller, request);
        writes.admission().admit(caller.peer(), 0, 1);
        return end(caller.peer(), caller.peer(), request, command);
    }

    public CompletableFuture<EndSignInsResponse> endAsOperator(EndPeerSignInsRequest request) {
        String peer = Names.require(request.getPeer());
        return end(
                peer,
                CommandBatcher.ROUTER,
                request.getSignIns(),
                SignInMapper.endAsOperator(peer, request.getSignIns()));
    }

    private CompletableFuture<EndSignInsResponse> end(
            String peer, String source, EndSignInsRequest which, Command command) {
        return CommandFuture.repeatable(Outcome.SignInsEnded.class, writes.mapper())
                .submit(writes.batcher(), source, command)
                .thenApply(ended -> {
                    // After a restore, operators repeat the revocations that the log shows.
                    LOGGER.info(
                            RepeatLimiter.EXEMPT,
                            "ended {} of peer {}",
                            which.getAll() ? "all sign-ins" : "sign-in " + which.getId(),
                            peer);
                    return EndSignInsResponse.newBuilder()
                            .setEnded(ended.count())
                            .build();
                });
    }
}
