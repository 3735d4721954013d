package io.peerlink.server.edge.web.routes.webhook;

import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.WebhookView;

/** Renders the bodies of outgoing posts. */
public final class WebhookJson {
    private WebhookJson() {}

    /** Renders an item as {@code GET /v1/inbox?notices=true} does, with the inbox's owner as {@code to}. */
    public static String item(String peer, InboxItem item) {
        return Json.merge(MessageJson.item(item), Json.object("to", peer)).toString();
    }

    public static String unconfirmed(String peer, WebhookView.Unconfirmed messages) {
        String conversation = messages.conversation();
        return Json.object(
                        "type",
                        "unconfirmed",
                        "to",
                        peer,
                        "conversation",
                        conversation,
                        "group",
                        Json.ifNotEmpty(Conversations.isDirect(conversation) ? "" : conversation),
                        "id",
                        MessageJson.id(conversation, messages.lastSequence()),
                        "first_id",
                        MessageJson.id(conversation, messages.firstSequence()),
                        "count",
                        messages.count(),
                        "mentioned",
                        messages.mentioned(),
                        "sender",
                        messages.sender(),
                        "sent_at",
                        Json.time(messages.sentAtMs()))
                .toString();
    }
}
