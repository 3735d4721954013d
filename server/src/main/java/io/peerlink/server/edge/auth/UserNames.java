package io.peerlink.server.edge.auth;

import io.peerlink.server.config.Issuer;
import io.peerlink.statemachine.StateView;
import io.peerlink.text.IssuerNames;
import java.util.List;
import java.util.Optional;

/** Finds the peer name that an issuer's user has or will get. An existing user keeps its name, whichever rule made it. Stateless. */
public final class UserNames {
    private UserNames() {}

    /** Returns empty if the issuer's JWTs cannot have this value in their name claim. */
    public static Optional<String> of(StateView view, Issuer issuer, String subject) {
        return issuer.peerName(subject)
                .map(own -> issuer.nameInPlaceOf(subject)
                        .filter(other -> !JwtIssuers.owns(view, issuer.name(), own))
                        .orElse(own))
                .map(name -> name.equals(subject) ? name : ofDerived(view, issuer.name(), name));
    }

    /** Replaces a derived name by a concealed one, if the issuer has a secret. */
    static String ofDerived(StateView view, String issuer, String derived) {
        if (JwtIssuers.owns(view, issuer, derived)) {
            return derived;
        }
        List<String> concealed = view.users().nameSecrets(issuer).stream()
                .map(secret -> IssuerNames.conceal(issuer, derived, secret.toByteArray()))
                .toList();
        return concealed.stream()
                .filter(name -> JwtIssuers.owns(view, issuer, name))
                .findFirst()
                .orElse(concealed.isEmpty() ? derived : concealed.getFirst());
    }
}
