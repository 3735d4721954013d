package io.peerlink.server.edge.notification;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import io.peerlink.server.config.NotificationConfig;
import io.peerlink.server.config.ServerConfig;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.jspecify.annotations.Nullable;

/** One connection to the SMTP relay, which is opened when it is needed. Its methods block. Not thread-safe. */
public final class Relay implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** These refusals of a recipient are about the sender or the relay's rules, and would apply to every address. */
    private static final Pattern POLICY =
            Pattern.compile("^5(30|54)|\\b5\\.(7\\.\\d+|1\\.[78])\\b|relay|sender", Pattern.CASE_INSENSITIVE);

    private final NotificationConfig.Mail config;
    private final Session session;
    private @Nullable Transport transport;

    /**
     * One mail in plain text.
     *
     * @param id the left part of the {@code Message-ID}
     * @param headers further ones, whose values no user has written
     */
    record Letter(String to, String subject, String text, String id, Map<String, String> headers) {}

    /** @param error empty if the mail was sent; it never has the recipient's address */
    record Answer(Tally.Result result, String error) {}

    public Relay(NotificationConfig.Mail config) {
        this.config = config;
        Properties properties = new Properties();
        for (String timeout : List.of("connectiontimeout", "timeout", "writetimeout")) {
            properties.setProperty("mail.smtp." + timeout, Long.toString(TIMEOUT.toMillis()));
        }
        // Without "required", Angus continues in plain text if the relay does not offer STARTTLS.
        String upgrades = Boolean.toString(config.tls() == NotificationConfig.Tls.STARTTLS);
        properties.setProperty("mail.smtp.starttls.enable", upgrades);
        properties.setProperty("mail.smtp.starttls.required", upgrades);
        properties.setProperty(
                "mail.smtp.ssl.enable", Boolean.toString(config.tls() == NotificationConfig.Tls.IMPLICIT));
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        properties.setProperty("mail.smtp.auth", Boolean.toString(config.login().isPresent()));
        properties.setProperty("mail.smtp.localhost", ServerConfig.Web.hostOf(config.url()));
        properties.setProperty("mail.smtp.quitwait", "false");
        this.session = Session.getInstance(properties);
    }

    /** Connects and logs in, and returns why that failed. */
    public Optional<String> probe() {
        try {
            connected();
            return Optional.empty();
        } catch (MessagingException | IOException e) {
            return Optional.of(describe(e));
        }
    }

    Answer send(Letter letter) {
        try {
            MimeMessage message = message(letter);
            connected().sendMessage(message, message.getAllRecipients());
            return new Answer(Tally.Result.SENT, "");
        } catch (MessagingException | IOException e) {
            close();
            String error = describe(e).replaceAll("(?i)" + Pattern.quote(letter.to()), "the recipient");
            boolean isFinal = e.getCause() instanceof SMTPAddressFailedException refusal
                    && refusal.getReturnCode() >= 500
                    && !POLICY.matcher(error).find();
            return new Answer(isFinal ? Tally.Result.REFUSED : Tally.Result.FAILED, error);
        }
    }

    private Transport connected() throws MessagingException, IOException {
        if (transport == null || !transport.isConnected()) {
            NotificationConfig.Login login = config.login().orElse(null);
            transport = session.getTransport("smtp");
            transport.connect(
                    config.host(),
                    config.port(),
                    login == null ? null : login.user(),
                    login == null ? null : login.password().text());
        }
        return transport;
    }

    private MimeMessage message(Letter letter) throws MessagingException, IOException {
        MimeMessage message = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + letter.id() + "@" + ServerConfig.Web.hostOf(config.url()) + ">");
            }
        };
        InternetAddress from = new InternetAddress(config.from());
        message.setFrom(new InternetAddress(from.getAddress(), from.getPersonal(), "UTF-8"));
        message.setRecipient(Message.RecipientType.TO, new InternetAddress(letter.to()));
        // A mail program would decode "=?" in a user's name as the start of an encoded word.
        message.setSubject(Notices.oneLine(letter.subject()).replace("=?", "= ?"), "UTF-8");
        message.setText(letter.text(), "UTF-8");
        message.setHeader("Auto-Submitted", "auto-generated");
        for (Map.Entry<String, String> header : letter.headers().entrySet()) {
            message.setHeader(header.getKey(), header.getValue());
        }
        message.saveChanges();
        return message;
    }

    /** The innermost cause has the relay's own reply. */
    private static String describe(Exception failure) {
        Throwable cause = Throwables.getRootCause(failure);
        String text = Notices.oneLine(
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
        return Ascii.truncate(cause instanceof UnknownHostException ? "the host name was not found" : text, 300, "...");
    }

    @Override
    public void close() {
        try {
            if (transport != null) {
                transport.close();
            }
        } catch (MessagingException _) {
            // The connection was broken already.
        }
        transport = null;
    }
}
