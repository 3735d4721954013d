package io.peerlink.server.edge.signin;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.CreateSignInLinksRequest;
import io.peerlink.protocol.v1.EndSignInsResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ListSignInLinksRequest;
import io.peerlink.protocol.v1.RevokeSignInLinksRequest;
import io.peerlink.protocol.v1.SignInLink;
import io.peerlink.protocol.v1.SignInLinkPage;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.SignInObserver;
import io.peerlink.server.edge.application.BackEndHandler;
import io.peerlink.server.edge.auth.LinkSecret;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.SignInMapper;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates, lists and revokes sign-in links. The router generates each secret and returns it once; only its hash enters the log. Every method
 * throws, or fails with, {@link RouterException}. Thread-safe.
 */
public final class SignInLinkHandler {
    private static final int LINKS_PER_CALL_MAX = 500;
    private static final int NEW_USERS_MAX = 1_000;
    private static final Duration TTL_MIN = Duration.ofMinutes(1);
    private static final Duration TTL_DEFAULT = Duration.ofDays(7);
    private static final Duration TTL_MAX = Duration.ofDays(365);
    /** The user holds both devices, and the link is on a screen that others may see. */
    private static final Duration DEVICE_TTL = Duration.ofMinutes(15);

    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;
    private final RandomGenerator random;
    private final SignInObserver observer;
    private final Executor work;

    public SignInLinkHandler(EdgeContext context, WritePath writes, LinearizableReads reads) {
        this.config = context.config();
        this.writes = writes;
        this.reads = reads;
        this.random = context.random();
        this.observer = context.observer().signIns();
        this.work = context.work();
    }

    public CompletableFuture<SignInLink> linkDevice(Principal caller) {
        LinkSecret secret = LinkSecret.generate(caller.peer(), random);
        writes.admission().admit(caller.peer(), 0, 1);
        return submit(caller.peer(), SignInMapper.linkDevice(caller, secret, DEVICE_TTL), List.of(secret))
                .thenApply(links -> {
                    observer.linksCreated(false, 1);
                    return links.get(0);
                });
    }

    public CompletableFuture<SignInLinkPage> create(String operator, CreateSignInLinksRequest request) {
        Issuer issuer = issuer(request.getIssuer());
        long ttlMs = ttlMs(request.getTtlMs());
        requireOneKind(request);
        return reads.awaitReadIndex()
                .thenApplyAsync(passed -> reads.read(view -> users(view, issuer, request)), work)
                .thenCompose(users -> {
                    // A user who is named twice gets one link.
                    List<LinkSecret> secrets = users.entries().stream()
                            .distinct()
                            .map(peer -> LinkSecret.generate(peer, random))
                            .toList();
                    Command command = SignInMapper.createLinks(
                            issuer.name(), operator, secrets, Math.max(1, request.getNewUsers()), ttlMs);
                    return submit(CommandBatcher.ROUTER, command, secrets).thenApply(links -> {
                        observer.linksCreated(true, links.size());
                        return SignInLinkPage.newBuilder()
                                .addAllLinks(request.getAll() ? links : inOrder(users.entries(), links))
                                .setCursor(PageCursors.encode(users.next()))
                                .build();
                    });
                });
    }

    private static List<SignInLink> inOrder(List<String> peers, List<SignInLink> links) {
        Map<String, SignInLink> byPeer = links.stream().collect(Collectors.toMap(SignInLink::getPeer, link -> link));
        return peers.stream()
                .map(peer -> Optional.ofNullable(byPeer.get(peer))
                        .orElseThrow(() -> new RouterException(
                                ErrorCode.UNKNOWN_NAME,
                                peer + " lost its access during the request",
                                "repeat the request")))
                .toList();
    }

    private CompletableFuture<List<SignInLink>> submit(String source, Command command, List<LinkSecret> secrets) {
        Map<ByteString, String> byHash = secrets.stream().collect(Collectors.toMap(LinkSecret::hash, LinkSecret::text));
        return CommandFuture.repeatable(Outcome.LinksCreated.class, writes.mapper())
                .submit(writes.batcher(), source, command)
                .thenApplyAsync(
                        created -> reads.read(view -> created.links().stream()
                                .map(link -> SignInMapper.info(view, link)
                                        .setSecret(Objects.requireNonNull(byHash.get(link.hash())))
                                        .build())
                                .toList()),
                        work);
    }

    private SignInView.Page<String> users(StateView view, Issuer issuer, CreateSignInLinksRequest request) {
        if (request.getAll()) {
            return view.signIns().users(issuer.name(), PageCursors.decode(request.getAfter()), LINKS_PER_CALL_MAX);
        }
        if (request.getNewUsers() != 0 && config.access().registration() == ServerConfig.Registration.CLOSED) {
            throw new RouterException(
                    ErrorCode.REGISTRATION_CLOSED,
                    "access.registration is closed, so the link could create no user",
                    "set it to invite on all routers first");
        }
        List<String> names = request.getNewUsers() != 0
                ? List.of("")
                : request.getSubjectsList().stream()
                        .map(subject -> user(view, issuer, subject))
                        .toList();
        return new SignInView.Page<>(names, ByteString.EMPTY);
    }

    private static String user(StateView view, Issuer issuer, String subject) {
        String name = BackEndHandler.name(view, issuer, subject);
        String quoted = '"' + ErrorMapper.printable(subject) + '"';
        StateView.JwtOwner owner = view.jwtOwner(name)
                .filter(found -> found.registeredBy().equals(issuer.name()))
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_NAME,
                        "issuer " + issuer.name() + " has no user " + quoted,
                        "check the spelling, or create the user first"));
        if (owner.issuer().isEmpty()) {
            throw new RouterException(
                    ErrorCode.UNKNOWN_NAME,
                    "the user " + quoted + " is locked or erased",
                    "return a locked name to its issuer with: peerlink admin assign " + name + " --issuer "
                            + issuer.name());
        }
        if (owner.suspended()) {
            throw new RouterException(
                    ErrorCode.SUSPENDED, "the user " + quoted + " is suspended", "end the suspension first");
        }
        return name;
    }

    private static void requireOneKind(CreateSignInLinksRequest request) {
        long kinds = Stream.of(request.getSubjectsCount() > 0, request.getAll(), request.getNewUsers() != 0)
                .filter(set -> set)
                .count();
        if (kinds != 1) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "the request needs exactly one of subjects, all and new_users",
                    "say whom the links are for");
        }
        requireFew("subjects", request.getSubjectsCount());
        if (Integer.compareUnsigned(request.getNewUsers(), NEW_USERS_MAX) > 0) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST, "a link can create at most 1,000 users", "create several links");
        }
    }

    private static void requireFew(String field, int count) {
        if (count > LINKS_PER_CALL_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many " + field + " in one request (limit 500)",
                    "split the list into several requests");
        }
    }

    /** Returns the lifetime of an operator's link. */
    public static long ttlMs(long requested) {
        if (requested != 0 && (requested < TTL_MIN.toMillis() || requested > TTL_MAX.toMillis())) {
            throw new RouterException(
                    ErrorCode.BAD_TTL,
                    "the lifetime of a link must be between 1 minute and 365 days",
                    "choose a lifetime in that range");
        }
        return requested == 0 ? TTL_DEFAULT.toMillis() : requested;
    }

    private Issuer issuer(String name) {
        List<String> names = config.access().issuers().stream()
                .filter(issuer -> issuer.signIn().isPresent())
                .map(Issuer::name)
                .toList();
        return SignInGrants.issuer(config, name)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_REQUEST,
                        "no issuer named \"" + ErrorMapper.printable(name) + "\" signs users in",
                        names.isEmpty()
                                ? "add sign-in {} to the issuer in access.issuers, and restart the routers"
                                : "use one of: " + String.join(", ", names)));
    }

    public static SignInLinkPage list(StateView view, ListSignInLinksRequest request) {
        SignInView.Page<SignInView.Link> page = view.signIns()
                .links(
                        request.getIssuer(),
                        request.getPeer().isEmpty() ? "" : Names.require(request.getPeer()),
                        PageCursors.decode(request.getAfter()),
                        Pages.size(request.getPageSize()),
                        view.clockMs());
        SignInLinkPage.Builder response = SignInLinkPage.newBuilder().setCursor(PageCursors.encode(page.next()));
        page.entries().forEach(link -> response.addLinks(SignInMapper.info(view, link)));
        return response.build();
    }

    public CompletableFuture<EndSignInsResponse> revoke(RevokeSignInLinksRequest request) {
        requireFew("ids", request.getIdsCount());
        List<LinkSecret.Id> ids = request.getIdsList().stream()
                .map(id -> LinkSecret.Id.parse(id)
                        .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.UNKNOWN_SIGN_IN))))
                .toList();
        return CommandFuture.repeatable(Outcome.SignInsEnded.class, writes.mapper())
                .submit(writes.batcher(), CommandBatcher.ROUTER, SignInMapper.revokeLinks(ids))
                .thenApply(ended ->
                        EndSignInsResponse.newBuilder().setEnded(ended.count()).build());
    }
}
