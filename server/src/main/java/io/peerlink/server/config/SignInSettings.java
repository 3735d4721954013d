package io.peerlink.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An issuer's block {@code sign-in}.
 *
 * @param linkLifetime how long a sign-in lasts after a link, counted from its last use
 * @param byMail whether users can ask for a link by mail
 * @param provider absent if the issuer offers only links
 */
public record SignInSettings(Duration linkLifetime, boolean byMail, Optional<Provider> provider) {
    /**
     * The routers' registration with an OpenID Connect provider, whose address is the issuer's {@code iss}.
     *
     * @param secret absent for a public client
     * @param label the provider's name for a button
     * @param lifetime how long a sign-in through it lasts
     */
    public record Provider(
            String clientId, Optional<Issuer.SecretFile> secret, String label, Duration lifetime, Admit admit) {}

    /**
     * Whom the provider may give a new account without an invitation.
     *
     * @param domains those of the admitted email addresses, in lower case and sorted
     */
    public record Admit(boolean everyone, List<String> domains) {
        static final Admit INVITED = new Admit(false, List.of());

        public Admit {
            domains = List.copyOf(domains);
        }
    }
}
