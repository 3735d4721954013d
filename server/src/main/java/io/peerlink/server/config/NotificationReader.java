package io.peerlink.server.config;

import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the blocks {@code push} and {@code mail}. */
final class NotificationReader {
    private static final Pattern PUSH_ORIGIN =
            Pattern.compile("https://\\*(\\.[a-z0-9-]+){2,}|" + ConfigReader.BASE_URL.pattern());

    private final ConfigReader reader;

    NotificationReader(ConfigReader reader) {
        this.reader = reader;
    }

    NotificationConfig read(ServerConfig.Web web) {
        List<String> services = reader.texts(
                "push.allow",
                PUSH_ORIGIN,
                "an origin without a path, such as https://push.example.com or https://*.example.com");
        return new NotificationConfig(
                services.stream().map(ConfigReader::normalizeOrigin).toList(), mail(web));
    }

    private Optional<NotificationConfig.Mail> mail(ServerConfig.Web web) {
        String host = reader.host("mail.host", true);
        int port = (int) reader.number("mail.port", 1, 65_535);
        NotificationConfig.Tls tls = tls();
        Duration unreadAfter = reader.duration("mail.unread-after", Duration.ofSeconds(1), Duration.ofDays(1));
        Duration interval = reader.duration("mail.interval", Duration.ofSeconds(1), Duration.ofDays(1));
        Optional<NotificationConfig.Login> login = login();
        String from = reader.text("mail.from", "");
        String url = reader.text("mail.url", "");
        if (reader.text("mail.host", "").isEmpty()) {
            return Optional.empty();
        }
        if (login.isPresent() && tls == NotificationConfig.Tls.NONE && !ServerConfig.Web.isLoopbackName(host)) {
            reader.problem(
                    "mail.tls",
                    "must not be none with mail.user, because the password would cross the network in plain text");
        }
        return Optional.of(new NotificationConfig.Mail(
                host, port, tls, login, from(from), url(url.toLowerCase(Locale.ROOT), web), unreadAfter, interval));
    }

    private NotificationConfig.Tls tls() {
        return switch (reader.text("mail.tls", "starttls")) {
            case "starttls" -> NotificationConfig.Tls.STARTTLS;
            case "implicit" -> NotificationConfig.Tls.IMPLICIT;
            case "none" -> NotificationConfig.Tls.NONE;
            default -> {
                reader.problem("mail.tls", "must be starttls, implicit or none");
                yield NotificationConfig.Tls.STARTTLS;
            }
        };
    }

    private Optional<NotificationConfig.Login> login() {
        String user = reader.text("mail.user", "");
        if (user.isEmpty() != reader.text("mail.password-file", "").isEmpty()) {
            reader.problem("mail.user", "and mail.password-file must be set together");
            return Optional.empty();
        }
        return Optional.of(user)
                .filter(name -> !name.isEmpty())
                .map(name ->
                        new NotificationConfig.Login(name, new Issuer.SecretFile(reader.path("mail.password-file"))));
    }

    private String from(String from) {
        try {
            new InternetAddress(from, true).validate();
        } catch (AddressException _) {
            reader.problem("mail.from", "must be one address, such as \"Garden Club <chat@example.com>\"");
        }
        return from;
    }

    private String url(String url, ServerConfig.Web web) {
        if (url.isEmpty() && !web.urls().isEmpty()) {
            return web.urls().getFirst();
        }
        if (!ConfigReader.BASE_URL.matcher(url).matches()) {
            reader.problem(
                    "mail.url",
                    "must be the address that users open, without a path, such as https://chat.example.com");
        }
        return ConfigReader.normalizeOrigin(url);
    }
}
