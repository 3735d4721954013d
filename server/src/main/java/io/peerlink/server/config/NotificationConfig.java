package io.peerlink.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The blocks {@code push} and {@code mail}.
 *
 * @param pushServices origins in lower case without a default port. A host that starts with "*." stands for all hosts below it.
 * @param mail empty without a relay
 */
public record NotificationConfig(List<String> pushServices, Optional<Mail> mail) {
    /** The values of {@code mail.tls}. */
    public enum Tls {
        STARTTLS,
        IMPLICIT,
        NONE
    }

    /**
     * @param login empty if the relay needs none
     * @param from one address, with or without a name
     * @param url the origin of the links
     */
    public record Mail(
            String host,
            int port,
            Tls tls,
            Optional<Login> login,
            String from,
            String url,
            Duration unreadAfter,
            Duration interval) {}

    public record Login(String user, Issuer.SecretFile password) {}

    /** Returns true if the issuer's users can ask for a sign-in link by mail. */
    public boolean signsInByMail(Issuer issuer) {
        return mail.isPresent()
                && issuer.signIn().filter(SignInSettings::byMail).isPresent();
    }
}
