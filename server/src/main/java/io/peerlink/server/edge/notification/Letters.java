package io.peerlink.server.edge.notification;

import io.peerlink.server.config.NotificationConfig;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.LinkSecret;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The texts of all mails. Their links start with {@code mail.url}, and never with the host of a request. Immutable. */
final class Letters {
    private static final int NOTICES_MAX = 20;

    private final String url;
    private final String site;

    Letters(NotificationConfig.Mail config) {
        this.url = config.url();
        this.site = ServerConfig.Web.hostOf(url);
    }

    /** @param id equal if another leader repeats the mail */
    Relay.Letter unread(String to, List<Notice> notices, String unsubscribeCode, String id) {
        StringBuilder text = new StringBuilder("While you were away from " + site + ":\n\n");
        // The marks keep a user's words from passing for a line of this mail.
        notices.stream()
                .limit(NOTICES_MAX)
                .forEach(notice -> text.append(
                        "* " + notice.title() + "\n> " + notice.text() + "\n" + app(notice.path()) + "\n\n"));
        if (notices.size() > NOTICES_MAX) {
            text.append("Further conversations with new messages: " + (notices.size() - NOTICES_MAX) + "\n" + app("/")
                    + "\n\n");
        }
        text.append("Answer in the chat. Nobody gets a reply to this mail.\n");
        text.append("To stop these mails: " + app("unsubscribe=" + unsubscribeCode) + "\n");
        String subject = notices.size() == 1
                ? notices.getFirst().title()
                : "New messages in " + notices.size() + " conversations";
        return new Relay.Letter(
                to,
                "[" + site + "] " + subject,
                text.toString(),
                id,
                Map.of(
                        "List-Unsubscribe",
                        "<" + url + "/v1/unsubscribe/" + unsubscribeCode + ">",
                        "List-Unsubscribe-Post",
                        "List-Unsubscribe=One-Click"));
    }

    Relay.Letter requestedLink(String to, LinkSecret link) {
        return letter(to, "Sign in to " + site, """
                Open this link to sign in to the chat at %s:

                %s

                It works once, for 15 minutes. If the chat is on your home screen, copy the link and paste it there.
                Do not forward it. If you did not ask for it, you need not do anything.
                """.formatted(site, app("sign-in=" + link.text())));
    }

    /** @param canAsk whether the user can get another link by mail */
    Relay.Letter firstLink(String to, LinkSecret link, Instant expiry, boolean canAsk) {
        String day = DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH).format(expiry.atOffset(ZoneOffset.UTC));
        String later = canAsk ? "enter your email address at " + url + "/chat/ to get a new one" : "ask for a new one";
        return letter(
                to, "Your link to the chat at " + site, """
                You have an account in the chat at %s. Open this link to sign in:

                %s

                The link is yours alone, so do not forward it. It works once, and expires on %s.
                After that, %s.
                """.formatted(site, app("sign-in=" + link.text()), day, later));
    }

    Relay.Letter confirmation(String to, String code) {
        return letter(to, "Confirm your address for " + site, """
                Enter this code in the chat's settings to confirm your email address:

                %s

                It works for 15 minutes. Give it to nobody. If you did not ask for it, you need not do anything.
                """.formatted(code));
    }

    private static Relay.Letter letter(String to, String subject, String text) {
        return new Relay.Letter(to, subject, text, UUID.randomUUID().toString(), Map.of());
    }

    private String app(String fragment) {
        return url + "/chat/#" + fragment;
    }
}
