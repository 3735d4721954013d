package io.peerlink.server.edge.auth;

import io.peerlink.server.config.JwtAlgorithm;
import io.peerlink.server.config.ProviderUrls;
import io.peerlink.server.edge.auth.ProviderException.Reason;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The endpoints of an OpenID Connect provider, from its discovery document.
 *
 * @param postsSecret whether the token endpoint takes the client secret only in the request's body
 * @param sendsIss whether every authorization response has the parameter {@code iss} of RFC 9207
 * @param omitsVerifiedFlag whether the document lists the provider's claims, and {@code email_verified} is not among them
 */
public record ProviderMetadata(
        URI authorization,
        URI token,
        URI keys,
        Optional<URI> userInfo,
        boolean postsSecret,
        boolean sendsIss,
        boolean omitsVerifiedFlag) {
    /** How to repair a provider that signs with the client secret. */
    static final String NEEDS_KEY = "; give the client a signing key at the provider, such as one for RS256";

    static URI location(String iss) {
        return URI.create(iss.replaceFirst("/+$", "") + "/.well-known/openid-configuration");
    }

    /** Throws {@link ProviderException} unless the document is that of this issuer. */
    static ProviderMetadata parse(String iss, Map<String, Object> document) {
        if (!iss.equals(document.get("issuer"))) {
            throw new ProviderException(
                    Reason.MISCONFIGURED,
                    "iss is \"" + iss + "\", but the provider calls itself \""
                            + ProviderException.printable(String.valueOf(document.get("issuer"))) + '"');
        }
        List<String> algorithms = list(document, "id_token_signing_alg_values_supported");
        if (!algorithms.isEmpty()
                && algorithms.stream()
                        .flatMap(name -> JwtAlgorithm.named(name).stream())
                        .allMatch(JwtAlgorithm::usesSecret)) {
            throw new ProviderException(
                    Reason.MISCONFIGURED,
                    "the provider signs ID tokens only with " + ProviderException.printable(algorithms.toString())
                            + NEEDS_KEY);
        }
        List<String> methods = list(document, "token_endpoint_auth_methods_supported");
        List<String> claims = list(document, "claims_supported");
        return new ProviderMetadata(
                endpoint(iss, document, "authorization_endpoint"),
                endpoint(iss, document, "token_endpoint"),
                endpoint(iss, document, "jwks_uri"),
                document.get("userinfo_endpoint") == null
                        ? Optional.empty()
                        : Optional.of(endpoint(iss, document, "userinfo_endpoint")),
                methods.contains("client_secret_post") && !methods.contains("client_secret_basic"),
                Boolean.TRUE.equals(document.get("authorization_response_iss_parameter_supported")),
                !claims.isEmpty() && !claims.contains("email_verified"));
    }

    private static List<String> list(Map<String, Object> document, String name) {
        return document.get(name) instanceof List<?> listed
                ? listed.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** A provider on another machine cannot send the router to a service on its own machine. */
    private static URI endpoint(String iss, Map<String, Object> document, String name) {
        String url = document.get(name) instanceof String text ? text : "";
        Optional<String> fault = url.isEmpty() ? Optional.of("is missing") : ProviderUrls.fault(url);
        if (fault.isEmpty() && ProviderUrls.isLoopback(URI.create(url)) && !ProviderUrls.isLoopback(URI.create(iss))) {
            fault = Optional.of("is on loopback");
        }
        if (fault.isPresent()) {
            throw new ProviderException(Reason.MISCONFIGURED, "the provider's " + name + " " + fault.get());
        }
        return URI.create(url);
    }
}
