package io.peerlink.server.edge.signin;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.SignInRequest;
import io.peerlink.protocol.v1.SignInResponse;
import io.peerlink.protocol.v1.StartSignInRequest;
import io.peerlink.protocol.v1.StartSignInResponse;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.LinkSecret;
import io.peerlink.server.edge.auth.OpenIdProvider;
import io.peerlink.server.edge.auth.ProviderException;
import io.peerlink.server.edge.auth.VerifiedJwt;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.SignInMapper;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and finishes sign-ins through the issuers' providers. Each call blocks a virtual thread of its own. Thread-safe. */
final class ProviderSignIn {
    private static final Logger LOGGER = LoggerFactory.getLogger(ProviderSignIn.class);

    private static final int TEXT_LENGTH_MAX = 4_096;
    private static final int WAITING_MAX = 100;
    private static final Executor THREADS =
            task -> Thread.ofVirtual().name("provider-sign-in").start(task);

    private final ServerConfig config;
    private final SignInGrants grants;
    private final JwtIssuers issuers;
    private final LinearizableReads reads;
    private final ClusterTime clock;
    private final Executor work;
    private final Semaphore waiting = new Semaphore(WAITING_MAX);
    /** Anyone can present a bad code, so each reason is logged at most once per minute. */
    private final RepeatLimiter failures = new RepeatLimiter(1, System::nanoTime);

    /** A provider accepts a code once, so a request that is repeated during an election needs the first result. By the request's key. */
    private final Cache<String, CompletableFuture<OpenIdProvider.Identity>> identified = briefCache();

    /** Replaces the identity once the sign-in is committed, so that a repeat cannot create another after that one has ended. */
    private final Cache<String, SignInResponse> answered = briefCache();

    ProviderSignIn(
            ServerConfig config,
            SignInGrants grants,
            JwtIssuers issuers,
            LinearizableReads reads,
            ClusterTime clock,
            Executor work) {
        this.config = config;
        this.grants = grants;
        this.issuers = issuers;
        this.reads = reads;
        this.clock = clock;
        this.work = work;
    }

    private static <V> Cache<String, V> briefCache() {
        return Caffeine.newBuilder()
                .maximumSize(1_000)
                .expireAfterWrite(Duration.ofMinutes(1))
                .executor(Runnable::run)
                .build();
    }

    CompletableFuture<StartSignInResponse> start(StartSignInRequest request) {
        OpenIdProvider provider = provider(request.getIssuer());
        requireRedirect(request.getRedirectUri());
        StartSignInResponse.Builder response =
                StartSignInResponse.newBuilder().setState(grants.newSecret()).setVerifier(grants.newSecret());
        return ask(
                request.getIssuer(),
                () -> response.setUrl(provider.loginUrl(
                                request.getRedirectUri(), response.getState(), response.getVerifier()))
                        .build());
    }

    CompletableFuture<SignInResponse> finish(SignInRequest request, @Nullable SocketAddress remote) {
        SignInRequest.Code code = request.getCode();
        OpenIdProvider provider = provider(code.getIssuer());
        Issuer issuer = SignInGrants.issuer(config, code.getIssuer()).orElseThrow();
        requireRedirect(code.getRedirectUri());
        String key = grants.key(request, issuer.name(), code.getCode(), code.getVerifier());
        SignInResponse first = answered.getIfPresent(key);
        if (first != null) {
            return CompletableFuture.completedFuture(first);
        }
        grants.admit(remote);
        return grants.limited(
                remote,
                () -> identify(provider, code, key)
                        .thenApplyAsync(identity -> signIn(issuer, identity, request, key), THREADS));
    }

    /** Reads the account first, so that a user who is not admitted writes nothing to the log. */
    private SignInResponse signIn(Issuer issuer, OpenIdProvider.Identity identity, SignInRequest request, String key) {
        VerifiedJwt user = onWorker(() -> issuers.named(identity.user(), work)).join();
        SignInMapper.Grant grant = new SignInMapper.Grant(
                issuer,
                user.holder().peer(),
                key,
                grants.newSalt(),
                issuer.provider().orElseThrow().lifetime(),
                request.getLabel(),
                identity.displayName());
        reads.awaitReadIndex().join();
        Optional<LinkSecret> invitation = onWorker(() -> reads.read(view ->
                admit(view, issuer, user, identity.doubt(), request.getCode().getInvitation())));
        SignInResponse response = grants.submit(grant, SignInMapper.admit(grant, user, invitation, config))
                .join();
        answered.put(key, response);
        identified.invalidate(key);
        return response;
    }

    /** A read of RocksDB would pin a carrier thread, which Ratis's virtual threads need. */
    private <T> T onWorker(Supplier<T> read) {
        return CompletableFuture.supplyAsync(read, work).join();
    }

    /** Throws unless the user may sign in, and returns the invitation that this uses. */
    private Optional<LinkSecret> admit(
            StateView view, Issuer issuer, VerifiedJwt user, String doubt, String invitation) {
        Optional<StateView.JwtOwner> owner = view.jwtOwner(user.holder().peer());
        if (user.unverified() && owner.filter(user::isBoundBy).isEmpty()) {
            throw unverified(issuer, doubt);
        }
        return owner.isEmpty() ? admitNew(view, issuer, user, invitation) : Optional.empty();
    }

    /** Throws unless the user may get an account, and returns the invitation that this uses. */
    private Optional<LinkSecret> admitNew(StateView view, Issuer issuer, VerifiedJwt user, String invitation) {
        if (config.access().registration() == ServerConfig.Registration.CLOSED) {
            throw new RouterException(ErrorMapper.error(Rejection.REGISTRATION_CLOSED));
        }
        if (!user.needsInvitation()) {
            return Optional.empty();
        }
        if (invitation.isEmpty()) {
            log(issuer.name(), "the user has no account and no invitation, and sign-in.admit does not cover it");
            throw new RouterException(
                    ErrorCode.INVITE_NEEDED,
                    "you have no account here, and a new user needs an invitation",
                    "ask an operator for a link for new users");
        }
        return Optional.of(LinkSecret.parse(invitation)
                .filter(secret -> view.signIns()
                        .link("", secret.hash(), view.clockMs())
                        .filter(link -> link.issuer().equals(issuer.name()))
                        .isPresent())
                .orElseThrow(() -> new RouterException(
                        ErrorCode.INVITE_INVALID,
                        "the invitation is not a link for new users of this issuer, or it is used up, expired or revoked",
                        "ask an operator for a new one")));
    }

    private RouterException unverified(Issuer issuer, String doubt) {
        log(issuer.name(), doubt);
        return new RouterException(
                ErrorCode.EMAIL_UNVERIFIED,
                "the provider does not confirm that your email address is yours",
                "verify it with the provider, or ask an operator for a link; the router's log has the cause");
    }

    private void log(String issuer, String cause) {
        failures.admit(issuer + cause)
                .ifPresent(suppressed -> LOGGER.warn(
                        "a sign-in through the provider of issuer {} failed: {}{}",
                        issuer,
                        cause,
                        RepeatLimiter.note(suppressed)));
    }

    private CompletableFuture<OpenIdProvider.Identity> identify(
            OpenIdProvider provider, SignInRequest.Code code, String key) {
        if (Stream.of(code.getCode(), code.getVerifier())
                .anyMatch(text -> text.isEmpty() || text.length() > TEXT_LENGTH_MAX)) {
            throw SignInGrants.refusal();
        }
        Supplier<OpenIdProvider.Identity> exchange = () -> {
            OpenIdProvider.Identity found = provider.identify(
                    code.getCode(), code.getIss(), code.getRedirectUri(), code.getVerifier(), clock::realMillis);
            return new OpenIdProvider.Identity(
                    found.user(), SignInMapper.providedName(found.displayName()), found.doubt());
        };
        CompletableFuture<OpenIdProvider.Identity> identity = identified.get(key, _ -> ask(code.getIssuer(), exchange));
        return identity.whenComplete((_, failure) -> {
            if (failure != null) {
                identified.asMap().remove(key, identity);
            }
        });
    }

    /** Bounds the calls that wait for providers, and translates their failures. */
    private <T> CompletableFuture<T> ask(String issuer, Supplier<T> call) {
        if (!waiting.tryAcquire()) {
            throw new RouterException(
                    ErrorCode.OVERLOADED, "too many sign-ins are waiting for a provider", "retry shortly");
        }
        Supplier<T> translated = () -> {
            try {
                return call.get();
            } catch (ProviderException e) {
                throw translate(issuer, e);
            } finally {
                waiting.release();
            }
        };
        return CompletableFuture.supplyAsync(translated, THREADS);
    }

    private RouterException translate(String issuer, ProviderException provider) {
        log(issuer, String.valueOf(provider.getMessage()));
        return switch (provider.reason()) {
            case REFUSED -> SignInGrants.refusal();

            case UNAVAILABLE ->
                new RouterException(
                        ErrorCode.PROVIDER_UNAVAILABLE,
                        "the provider did not answer, or its answer is unusable",
                        "try again later; the router's log has the cause");
            case MISCONFIGURED ->
                new RouterException(
                        ErrorCode.PROVIDER_UNAVAILABLE,
                        "the provider does not match the router's settings",
                        "ask an operator; the router's log has the cause");
        };
    }

    private OpenIdProvider provider(String issuer) {
        return issuers.provider(issuer)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.BAD_REQUEST,
                        "no issuer named \"" + ErrorMapper.printable(issuer) + "\" has a provider",
                        "choose one that the list of sign-in methods shows"));
    }

    /** The provider decides which addresses are allowed. */
    private static void requireRedirect(String uri) {
        if (uri.length() > TEXT_LENGTH_MAX || !uri.matches("[a-zA-Z][a-zA-Z0-9+.-]*:[!\"$-~]+")) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "redirect_uri must be an absolute URL without a fragment",
                    "pass the address that is registered with the provider");
        }
    }
}
