package io.peerlink.server.edge.notification;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.ContactView;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.WebhookView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words what is due for a user. It reads every text with that user's current rights. An instance serves one plan. */
final class Notices {
    private static final int EXCERPT_LENGTH_MAX = 200;
    private static final int UTF8_BYTES_MAX = 4;
    /** Line breaks, other control characters, and those that reorder the text around them. */
    private static final Pattern SEPARATORS = Pattern.compile("[\\p{Cc}\\p{Z}\\u202A-\\u202E\\u2066-\\u2069]+");

    private static final Pattern DERIVED_NAME = Pattern.compile(".*\\.[0-9a-f]{32}");

    private final StateView view;
    private final String peer;
    private final boolean hidesExcerpts;

    Notices(StateView view, String peer, boolean hidesExcerpts) {
        this.view = view;
        this.peer = peer;
        this.hidesExcerpts = hidesExcerpts;
    }

    /** Returns one notice for each conversation and invitation. */
    List<Notice> of(ContactView.Plan plan) {
        Map<String, List<WebhookView.Unconfirmed>> byConversation = plan.messages().stream()
                .collect(Collectors.groupingBy(
                        WebhookView.Unconfirmed::conversation, LinkedHashMap::new, Collectors.toList()));
        return Stream.concat(
                        byConversation.values().stream().flatMap(parts -> ofMessages(parts).stream()),
                        plan.invitations().stream().map(this::ofInvitation))
                .toList();
    }

    /** Shows the last message. It is empty if that message has become unreadable since the plan was made. */
    private Optional<Notice> ofMessages(List<WebhookView.Unconfirmed> parts) {
        String conversation = parts.getLast().conversation();
        long sequence = parts.getLast().lastSequence();
        long count = parts.stream().mapToLong(WebhookView.Unconfirmed::count).sum();
        return view.history(peer, conversation, sequence + 1, 1).stream()
                .flatMap(page -> page.messages().stream())
                .filter(message -> message.firstSequence() == sequence && !message.retracted() && !message.withheld())
                .findAny()
                .map(message -> new Notice(
                        conversation,
                        nameOf(message.sender())
                                + place(conversation)
                                + (count > 1 ? " (" + count + " new messages)" : ""),
                        hidesExcerpts ? "New message" : excerpt(message),
                        "/" + conversation
                                + (message.labels().thread() == 0
                                        ? ""
                                        : "/" + message.labels().thread()) + "?at=" + sequence));
    }

    private Notice ofInvitation(StateView.InvitationView invitation) {
        String room = oneLine(invitation.title().isEmpty() ? invitation.group() : invitation.title());
        return new Notice(
                "invitation/" + invitation.group(),
                nameOf(invitation.by()) + " invited you to " + room,
                "Open the chat to join.",
                "/" + invitation.group());
    }

    private String place(String conversation) {
        return Optional.of(conversation)
                .filter(id -> !Conversations.isDirect(id))
                .flatMap(name -> view.groups().group(peer, name))
                .filter(group -> !group.pair())
                .map(group -> " in " + (group.channel() ? "#" : "")
                        + oneLine(group.title().isEmpty() ? group.name() : group.title()))
                .orElse("");
    }

    private String nameOf(String sender) {
        String name = oneLine(view.chat().displayNames(peer, List.of(sender)).getFirst());
        if (!name.isEmpty()) {
            return name;
        }
        return DERIVED_NAME.matcher(sender).matches() ? "Unnamed member" : sender;
    }

    private static String excerpt(StateView.MessagesView message) {
        String type = message.contentType().toLowerCase(Locale.ROOT);
        if (!type.isEmpty() && !type.startsWith("text/")) {
            return type.startsWith("image/") ? "Picture" : "New message";
        }
        ByteString body = message.bodies().getFirst();
        // The cut leaves more than an excerpt, so a split character is not part of that.
        String text = body.substring(0, Math.min(body.size(), (EXCERPT_LENGTH_MAX + 1) * UTF8_BYTES_MAX))
                .toStringUtf8();
        return text.codePointCount(0, text.length()) <= EXCERPT_LENGTH_MAX
                ? oneLine(text)
                : oneLine(text.substring(0, text.offsetByCodePoints(0, EXCERPT_LENGTH_MAX))) + "…";
    }

    static String oneLine(String text) {
        return SEPARATORS.matcher(text).replaceAll(" ").strip();
    }
}
