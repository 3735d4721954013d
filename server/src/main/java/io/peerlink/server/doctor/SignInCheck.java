package io.peerlink.server.doctor;

import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.server.doctor.Finding.Level;
import io.peerlink.server.edge.auth.ProviderClient;
import io.peerlink.server.edge.auth.ProviderException;
import io.peerlink.server.edge.auth.ProviderMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Checks the issuers that sign users in, and contacts their providers. */
public final class SignInCheck {
    private static final String SUBJECT = "sign-in";

    private SignInCheck() {}

    /** Waits for each provider's answers, each of which is bounded in time. */
    public static List<Finding> examine(ServerConfig config) {
        List<Finding> findings = new ArrayList<>();
        for (Issuer issuer : config.access().issuers()) {
            String name = "issuer \"" + issuer.name() + '"';
            if (issuer.signIn().isPresent() && config.web().port() == 0) {
                findings.add(new Finding(
                        Level.WARN, SUBJECT, name + ": browsers cannot sign in at this router", "set web.port"));
            }
            if (issuer.provider().isPresent()) {
                List<String> redirects = redirects(config);
                findings.addAll(probe(config, issuer, name, redirects.getFirst()));
                findings.add(Finding.ok(SUBJECT, name + ": the provider admits " + admitted(config, issuer)));
                findings.add(Finding.ok(
                        SUBJECT,
                        name + ": register the redirect address " + String.join(" and ", redirects)
                                + " with the provider"
                                + (config.web().urls().isEmpty()
                                        ? "; behind a proxy, set web.urls to the address that browsers use"
                                        : "")));
            } else if (issuer.signIn().isPresent()) {
                findings.add(Finding.ok(SUBJECT, name + " offers links"));
            }
        }
        return findings;
    }

    private static List<String> redirects(ServerConfig config) {
        List<String> urls = config.web().urls();
        if (urls.isEmpty()) {
            urls = List.of(config.webUrl().isEmpty() ? "https://HOST" : config.webUrl());
        }
        return urls.stream().map(url -> url + "/chat/").toList();
    }

    private static String admitted(ServerConfig config, Issuer issuer) {
        SignInSettings.Admit admit = issuer.provider().orElseThrow().admit();
        if (config.access().registration() == ServerConfig.Registration.CLOSED) {
            return "only existing users, because access.registration is closed";
        }
        if (admit.everyone()) {
            return "everyone who can log in there";
        }
        return "existing users and holders of an invitation"
                + (admit.domains().isEmpty() ? "" : ", and addresses at " + String.join(", ", admit.domains()));
    }

    private static List<Finding> probe(ServerConfig config, Issuer issuer, String name, String redirect) {
        ProviderMetadata provider;
        try {
            provider = new ProviderClient(issuer, System::nanoTime).probe(redirect);
        } catch (IOException e) {
            return List.of(
                    new Finding(Level.FAIL, SUBJECT, name + ": " + e.getMessage(), "correct client-secret-file"));
        } catch (ProviderException failure) {
            return List.of(failed(name, failure));
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(Finding.ok(SUBJECT, name + ": the provider at " + issuer.iss() + " answers"));
        if (provider.omitsVerifiedFlag() && needsVerifiedFlag(issuer)) {
            findings.add(
                    new Finding(
                            Level.WARN,
                            SUBJECT,
                            name
                                    + ": the provider does not list the claim email_verified, without which no address counts",
                            "try a sign-in; if it gets EMAIL_UNVERIFIED and users cannot choose their addresses, set accept-unverified = true"));
        }
        if (!provider.sendsIss() && Issuer.haveSeveralProviders(config.access().issuers())) {
            findings.add(
                    new Finding(
                            Level.WARN,
                            SUBJECT,
                            name
                                    + ": the provider does not announce the response parameter iss, so another configured provider could obtain its users' codes",
                            "turn on RFC 9207 at the provider, or keep only the providers that you trust with each other's users"));
        }
        return List.copyOf(findings);
    }

    /** Keycloak, whose addresses name a realm, sends the flag without listing it. */
    private static boolean needsVerifiedFlag(Issuer issuer) {
        return !issuer.acceptsUnverified()
                && !issuer.iss().contains("/realms/")
                && (issuer.nameClaim().equals("email")
                        || !issuer.provider().orElseThrow().admit().domains().isEmpty());
    }

    private static Finding failed(String name, ProviderException failure) {
        return failure.reason() == ProviderException.Reason.MISCONFIGURED
                ? new Finding(
                        Level.FAIL,
                        SUBJECT,
                        name + ": " + failure.getMessage(),
                        "correct the issuer in access.issuers, or its client at the provider")
                : new Finding(
                        Level.WARN,
                        SUBJECT,
                        name + ": the provider is unreachable: " + failure.getMessage(),
                        "check iss, and that this machine can reach it; links work without it");
    }
}
