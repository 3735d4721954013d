package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.EraseUserRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FindUsersRequest;
import io.peerlink.protocol.v1.FindUsersResponse;
import io.peerlink.protocol.v1.GetUserRequest;
import io.peerlink.protocol.v1.GetUserResponse;
import io.peerlink.protocol.v1.GrantBackEndRequest;
import io.peerlink.protocol.v1.GrantBackEndResponse;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.SuspendPeerRequest;
import io.peerlink.protocol.v1.UserResponse;
import io.peerlink.protocol.v1.UserRole;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.UserNames;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.ProfileMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.Subjects;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.UserView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of back ends and operators about an issuer's users, and the grant. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class BackEndHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(BackEndHandler.class);

    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;

    public BackEndHandler(ServerConfig config, WritePath writes, LinearizableReads reads) {
        this.config = config;
        this.writes = writes;
        this.reads = reads;
    }

    /** Grants or revokes for an authenticated operator. */
    public CompletableFuture<GrantBackEndResponse> grant(GrantBackEndRequest request) {
        String peer = Names.require(request.getPeer());
        String issuer = request.getIssuer().isEmpty()
                ? ""
                : IssuerCaller.OPERATOR.issuer(config, request.getIssuer()).name();
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(writes.batcher(), CommandBatcher.ROUTER, ApplicationMapper.grant(peer, issuer))
                .thenApply(done -> GrantBackEndResponse.getDefaultInstance());
    }

    public CompletableFuture<UserResponse> putUser(IssuerCaller caller, PutUserRequest request) {
        caller.admit(writes, 0);
        Issuer issuer = caller.issuer(config, request.getIssuer());
        String name = request.getByName()
                ? Names.require(request.getSubject())
                : reads.read(view -> nameToPut(caller, view, issuer, request.getSubject()));
        PutUserRequest complete = reads.read(view -> withKeptFields(view, name, request));
        return CommandFuture.repeatable(Outcome.UserPut.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.name(),
                        ApplicationMapper.putUser(caller.peer(), config.access(), issuer, name, complete))
                .thenApply(user -> {
                    if (request.hasSuspended()) {
                        log(request.getSuspended() ? "suspended" : "restored", name, caller);
                    }
                    return response(name, user);
                });
    }

    private static String nameToPut(IssuerCaller caller, StateView view, Issuer issuer, String subject) {
        String name = name(view, issuer, subject);
        // Another peer must not learn from the error whether the user exists. The state machine refuses its request.
        if (caller.peer().isEmpty() || view.webhooks().backEndOf(caller.name()).equals(issuer.name())) {
            Subjects.requireIntact(subject, () -> JwtIssuers.owns(view, issuer.name(), name));
        }
        return name;
    }

    /** Fills in the stored values. The router needs the display name to compute the search terms, and older log formats need all three. */
    private static PutUserRequest withKeptFields(StateView view, String name, PutUserRequest request) {
        if (!request.hasProfile()) {
            return request;
        }
        Optional<Profile> found = view.chat().profile(name).map(ProfileMapper::profile);
        if (found.isEmpty() && request.getKeepAbsentProfile()) {
            return request.toBuilder().clearProfile().build();
        }
        Profile stored = found.orElse(Profile.getDefaultInstance());
        Profile.Builder profile = request.getProfile().toBuilder();
        if (request.getKeepDisplayName()) {
            profile.setDisplayName(stored.getDisplayName());
        }
        if (request.getKeepDescription()) {
            profile.setDescription(stored.getDescription());
        }
        if (request.getKeepTags()) {
            profile.clearTags().addAllTags(stored.getTagsList());
        }
        return request.toBuilder().setProfile(profile).build();
    }

    public GetUserResponse getUser(IssuerCaller caller, StateView view, GetUserRequest request) {
        Issuer issuer = caller.ownIssuer(config, view, request.getIssuer());
        String name = name(view, issuer, request.getSubject());
        StateView.JwtOwner owner = view.jwtOwner(name)
                .filter(found -> found.registeredBy().equals(issuer.name()))
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_NAME, "the issuer has no such user", "pass the user's subject or peer name"));
        UserView.Settings settings = view.users().settings(name);
        GetUserResponse.Builder user = GetUserResponse.newBuilder()
                .setName(name)
                .setSuspended(owner.suspended())
                .setErased(isErased(view, name))
                .setLocked(owner.issuer().isEmpty() && !isErased(view, name))
                .setRole(settings.guest() ? UserRole.USER_ROLE_GUEST : UserRole.USER_ROLE_MEMBER)
                .setPresenceHidden(settings.presenceHidden())
                .setStaysUnlisted(settings.staysUnlisted());
        view.chat().profile(name).map(ProfileMapper::profile).ifPresent(user::setProfile);
        return user.build();
    }

    public FindUsersResponse findUsers(StateView view, FindUsersRequest request) {
        Issuer issuer = IssuerCaller.OPERATOR.issuer(config, request.getIssuer());
        ApplicationMapper.requireFewNames(request.getSubjectsCount());
        return FindUsersResponse.newBuilder()
                .addAllNames(request.getSubjectsList().stream()
                        .map(subject -> UserNames.of(view, issuer, subject)
                                .filter(name -> JwtIssuers.owns(view, issuer.name(), name))
                                .orElse(""))
                        .toList())
                .build();
    }

    static boolean isErased(StateView view, String name) {
        return view.erasures().erasure(name).isPresent();
    }

    public CompletableFuture<UserResponse> suspendAsOperator(SuspendPeerRequest request) {
        String name = Names.require(request.getPeer());
        return CommandFuture.repeatable(Outcome.UserPut.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        CommandBatcher.ROUTER,
                        ApplicationMapper.suspend(name, request.getSuspended()))
                .thenApply(user -> response(name, user));
    }

    private static UserResponse response(String name, Outcome.UserPut user) {
        return UserResponse.newBuilder()
                .setName(name)
                .setCreated(user.created())
                .setSuspended(user.suspended())
                .build();
    }

    public CompletableFuture<UserResponse> eraseUser(IssuerCaller caller, EraseUserRequest request) {
        caller.admit(writes, 0);
        Issuer issuer = caller.issuer(config, request.getIssuer());
        String name = reads.read(view -> name(view, issuer, request.getSubject()));
        return CommandFuture.repeatable(Outcome.Done.class, writes.mapper())
                .submit(writes.batcher(), caller.name(), ApplicationMapper.eraseUser(caller.peer(), issuer, name))
                .thenApply(done -> {
                    log("erasing", name, caller);
                    return UserResponse.newBuilder().setName(name).build();
                });
    }

    /** After a restore, operators repeat the erasures and suspensions that the log shows. */
    private static void log(String action, String name, IssuerCaller caller) {
        LOGGER.info(
                RepeatLimiter.EXEMPT,
                "{} peer {} at the request of {}",
                action,
                name,
                caller.peer().isEmpty() ? "an operator" : "back end " + caller.name());
    }

    /** Returns the peer name that a user has or will get. */
    public static String name(StateView view, Issuer issuer, String subject) {
        return UserNames.of(view, issuer, subject)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_NAME,
                        issuer.deriveNames() != Issuer.DeriveNames.NEVER
                                ? "the subject must be text of 1 to 255 characters"
                                : "the subject is not a peer name in lower case, and derive-names is false",
                        "pass the value of the name claim in the user's JWTs"));
    }
}
