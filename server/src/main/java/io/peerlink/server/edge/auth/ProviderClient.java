package io.peerlink.server.edge.auth;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.server.edge.auth.ProviderException.Reason;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The HTTP calls to one OpenID Connect provider. They fail with {@link ProviderException}. All but {@link #keySet} block. Thread-safe. */
public final class ProviderClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REFRESH_AFTER = Duration.ofMinutes(5);
    /** Anyone can start a sign-in, so a failed discovery is not repeated at once. */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private static final Set<String> CLIENT_ERRORS = Set.of("invalid_client", "unauthorized_client");

    private final BoundedHttp http = new BoundedHttp(TIMEOUT);
    private final String iss;
    private final String clientId;
    private final String secret;
    private final LongSupplier nanoTime;

    private @Nullable CompletableFuture<ProviderMetadata> discovery;
    private long discoveryStartedNanos;

    /** Reads the client secret. The issuer must have a provider. */
    public ProviderClient(Issuer issuer, LongSupplier nanoTime) throws IOException {
        SignInSettings.Provider provider = issuer.provider().orElseThrow();
        this.iss = issuer.iss();
        this.clientId = provider.clientId();
        this.secret = provider.secret().isPresent() ? provider.secret().get().text() : "";
        this.nanoTime = nanoTime;
    }

    /** Succeeds if the provider is reachable, has the configured {@code iss}, serves usable keys, and does not refuse the client's credentials. */
    public ProviderMetadata probe(String redirectUri) {
        ProviderMetadata known = metadata();
        try {
            requireUsableKey(await("its keys", keySet()));
            var _ = exchange("probe", "probe".repeat(10), redirectUri);
        } catch (ProviderException e) {
            if (e.reason() != Reason.REFUSED) {
                throw e;
            }
        }
        return known;
    }

    private static void requireUsableKey(String keySet) {
        try {
            var _ = JwksCache.parse(keySet);
        } catch (IllegalArgumentException e) {
            throw new ProviderException(
                    Reason.MISCONFIGURED,
                    "the provider publishes no usable signature key" + ProviderMetadata.NEEDS_KEY);
        }
    }

    ProviderMetadata metadata() {
        return await(ProviderMetadata.location(iss).toString(), discover());
    }

    /** Concurrent sign-ins share one discovery. */
    private synchronized CompletableFuture<ProviderMetadata> discover() {
        long now = nanoTime.getAsLong();
        if (discovery == null
                || (discovery.isDone()
                        && now - discoveryStartedNanos
                                >= (discovery.isCompletedExceptionally() ? RETRY_AFTER : REFRESH_AFTER).toNanos())) {
            discoveryStartedNanos = now;
            discovery = json(HttpRequest.newBuilder(ProviderMetadata.location(iss)), Set.of(200, 404))
                    .thenApply(document -> ProviderMetadata.parse(iss, document));
        }
        return discovery;
    }

    CompletableFuture<String> keySet() {
        return discover().thenCompose(known -> http.keySet(known.keys()));
    }

    /** Returns the token endpoint's response. */
    Map<String, Object> exchange(String code, String verifier, String redirectUri) {
        HttpRequest.Builder request = tokenRequest(metadata(), code, verifier, redirectUri);
        return requireGranted(await("its token endpoint", json(request, Set.of(200, 400, 401, 403))));
    }

    private HttpRequest.Builder tokenRequest(ProviderMetadata known, String code, String verifier, String redirectUri) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(known.token()).header("Content-Type", "application/x-www-form-urlencoded");
        String body = form(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                redirectUri,
                "code_verifier",
                verifier);
        if (secret.isEmpty()) {
            body += "&" + form("client_id", clientId);
        } else if (known.postsSecret()) {
            body += "&" + form("client_id", clientId, "client_secret", secret);
        } else {
            byte[] credentials = (encode(clientId) + ":" + encode(secret)).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        return request.POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static Map<String, Object> requireGranted(Map<String, Object> response) {
        if (!(response.get("error") instanceof String error)) {
            return response;
        }
        // The provider's description can quote the code.
        String name = error.matches("[a-z_]{1,40}") ? error : "an error";
        throw CLIENT_ERRORS.contains(name)
                ? clientRefused(name)
                : new ProviderException(Reason.REFUSED, "the provider refuses the code (" + name + ")");
    }

    private static ProviderException clientRefused(String sign) {
        return new ProviderException(
                Reason.MISCONFIGURED, "the provider refuses client-id or the client secret (" + sign + ")");
    }

    /** Returns the user's claims, or none if the provider has no such endpoint. */
    Optional<Map<String, Object>> userInfo(String accessToken) {
        if (!accessToken.matches("[!-~]{1,32768}")) {
            return Optional.empty();
        }
        return metadata()
                .userInfo()
                .map(url -> HttpRequest.newBuilder(url).header("Authorization", "Bearer " + accessToken))
                .map(request -> await("its user info endpoint", json(request, Set.of(200))));
    }

    private CompletableFuture<Map<String, Object>> json(HttpRequest.Builder request, Set<Integer> statuses) {
        return http.send(request.header("Accept", "application/json").build(), statuses)
                .thenApply(response -> {
                    if (response.statusCode() == 404) {
                        throw new ProviderException(
                                Reason.MISCONFIGURED,
                                "iss names no provider: " + response.uri() + " has HTTP status 404");
                    }
                    if (response.statusCode() == 401) {
                        // The error's name varies: Auth0 sends access_denied.
                        throw clientRefused("HTTP status 401");
                    }
                    try {
                        return JSONObjectUtils.parse(response.body());
                    } catch (ParseException | RuntimeException e) {
                        throw new IllegalArgumentException(
                                "the response with HTTP status " + response.statusCode() + " is not a JSON object");
                    }
                });
    }

    private static <T> T await(String step, CompletableFuture<T> call) {
        try {
            return call.join();
        } catch (CompletionException e) {
            throw ProviderException.of(step, e);
        }
    }

    /** Encodes alternating names and values as a form or a query. */
    static String form(String... namesAndValues) {
        StringJoiner form = new StringJoiner("&");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            form.add(namesAndValues[i] + "=" + encode(namesAndValues[i + 1]));
        }
        return form.toString();
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
