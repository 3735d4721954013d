package io.peerlink.server.doctor;

import io.peerlink.server.config.NotificationConfig;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.server.edge.notification.Relay;
import java.util.List;

/** Checks the mail relay. */
public final class MailCheck {
    private MailCheck() {}

    /** Connects to the relay and logs in. It sends no mail. */
    public static List<Finding> examine(ServerConfig config) {
        NotificationConfig.Mail mail = config.notifications().mail().orElse(null);
        if (mail == null) {
            return config.access().issuers().stream()
                    .filter(issuer ->
                            issuer.signIn().filter(SignInSettings::byMail).isPresent())
                    .map(issuer -> new Finding(
                            Finding.Level.WARN,
                            "mail",
                            "issuer \"" + issuer.name() + "\" has sign-in.mail, but there is no relay",
                            "set mail.host and mail.from"))
                    .toList();
        }
        String name = "the mail relay " + mail.host() + ":" + mail.port();
        try (Relay relay = new Relay(mail)) {
            return List.of(relay.probe()
                    .map(error -> new Finding(
                            Finding.Level.FAIL,
                            "mail",
                            name + " is not usable: " + error,
                            "check the settings in the block mail"))
                    .orElseGet(() ->
                            Finding.ok("mail", name + " accepts this router, and links start with " + mail.url())));
        }
    }
}
