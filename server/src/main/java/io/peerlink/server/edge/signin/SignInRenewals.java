package io.peerlink.server.edge.signin;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.state.v1.SignInOrigin;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Extends a sign-in that a link started, when it is used. Each sign-in causes at most one log entry a day. Thread-safe. */
public final class SignInRenewals {
    private static final long STEP_MS = Duration.ofDays(1).toMillis();
    private static final int RECENT_MAX = 10_000;

    private final ServerConfig config;
    private final ClusterFormat format;
    private final ContactChanges changes;
    private final LongSupplier clockMs;

    /** An app makes several requests before the first renewal is applied. */
    private final Cache<ByteString, Boolean> recent = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .maximumSize(RECENT_MAX)
            .executor(Runnable::run)
            .build();

    public SignInRenewals(ServerConfig config, ClusterFormat format, ContactChanges changes, LongSupplier clockMs) {
        this.config = config;
        this.format = format;
        this.changes = changes;
        this.clockMs = clockMs;
    }

    /** Does not wait. If the renewal fails, a later use repeats it. */
    public void onUse(Principal user, StateView.TokenView token) {
        if (!token.isSignIn() || format.inForce() < Formats.VERSION_0_9) {
            return;
        }
        SignInGrants.issuer(config, token.issuer())
                .flatMap(Issuer::signIn)
                .flatMap(settings -> dueLifetime(settings, token, clockMs.getAsLong()))
                .filter(_ -> recent.asMap().putIfAbsent(token.hash(), true) == null)
                .ifPresent(lifetime -> {
                    var _ = changes.renew(user, lifetime);
                });
    }

    /** Before log format 20, a linked device did not record its chain. Without a provider, only a link can have started that. */
    static Optional<Duration> dueLifetime(SignInSettings settings, StateView.TokenView token, long nowMs) {
        boolean followsLink = token.followsLink()
                || (token.origin() == SignInOrigin.ORIGIN_DEVICE
                        && settings.provider().isEmpty());
        return Optional.of(settings.linkLifetime())
                .filter(lifetime -> followsLink && nowMs + lifetime.toMillis() - token.expiresAtMs() >= STEP_MS);
    }
}
