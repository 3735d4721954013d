package io.peerlink.cli.mcp;

import io.peerlink.client.ConnectionState;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.PeerLinkClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The tools that receive, confirm and reject messages. */
record ReceiveTools(PeerLinkClient client, Mailbox mailbox, MessageViews views) {
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout for the delivery of a backlog in a non-waiting call. */
    private static final Duration BACKLOG_TIMEOUT = Duration.ofSeconds(2);

    List<Tool> tools() {
        return List.of(
                Tool.command(
                        "receive",
                        "Return your oldest unconfirmed messages, or wait for one. Receiving does not confirm: the same messages"
                                + " return with repeated=true until a later call confirms them.",
                        this::receive,
                        Parameter.waitSeconds(),
                        Parameter.integer("limit", "Maximum number of messages. Default: 10.", 1, 50),
                        Parameter.words("confirm", "Ids from an earlier call to confirm first.")
                                .optional()),
                Tool.command(
                        "confirm",
                        "Confirm received messages after you have handled them. They leave your inbox, and their senders see DELIVERED.",
                        this::confirm,
                        Parameter.words("ids", "Message ids from receive or request."),
                        Parameter.flag("read", "Also mark the conversations as read up to these messages.")),
                Tool.command(
                        "reject",
                        "Refuse a received message instead of confirming it. Its sender sees FAILED with your reason.",
                        this::reject,
                        Parameter.word("id", "A message id from receive."),
                        Parameter.word("reason", "Why you refuse it.")));
    }

    /** Adds the state of a received message to its view. */
    static Fields view(MessageViews views, Mailbox.Shown shown) {
        return views.view(Envelope.of(shown.message()))
                .putIf(shown.repeated(), "repeated", true)
                .putIf(shown.message().expiresAt().isBefore(Instant.now()), "expired", true);
    }

    private Fields receive(ToolCall call) throws InterruptedException {
        if (!call.ids("confirm").isEmpty()) {
            mailbox.confirm(call.ids("confirm"), false);
            awaitAcknowledged();
        }
        List<IncomingMessage> waiting = awaitMessages(call);
        if (waiting.isEmpty() || call.isCancelled()) {
            return new Fields().put("messages", List.of()).put("more", false);
        }
        int count = views.fitting(waiting.stream()
                .limit(call.integer("limit", 10))
                .map(Envelope::of)
                .toList());
        return MessageViews.untrustedResult()
                .put(
                        "messages",
                        waiting.stream()
                                .limit(count)
                                .map(message -> view(views, mailbox.show(message)))
                                .toList())
                .put("more", waiting.size() > count)
                .put("next", "Handle each message, then pass its id to confirm, reply or reject.");
    }

    /** Asks the routers before it reports an empty inbox, so that an outage or a slow subscription does not look like one. */
    private List<IncomingMessage> awaitMessages(ToolCall call) throws InterruptedException {
        List<IncomingMessage> waiting = mailbox.await(call, call.waitLeft(), message -> true);
        if (waiting.isEmpty()
                && !call.isCancelled()
                && call.await(client.pending(Optional.empty())).count() > 0) {
            return mailbox.await(call, BACKLOG_TIMEOUT, message -> true);
        }
        return waiting;
    }

    private Fields confirm(ToolCall call) {
        mailbox.confirm(call.ids("ids"), call.flag("read"));
        return settled(new Fields().put("confirmed", call.ids("ids")));
    }

    private Fields reject(ToolCall call) {
        mailbox.reject(call.id("id"), call.text("reason"));
        return settled(new Fields().put("rejected", call.id("id")));
    }

    private Fields settled(Fields result) {
        awaitAcknowledged();
        return withBlocking(mailbox, result);
    }

    /** Tells the agent if earlier messages delay its confirmations. */
    static Fields withBlocking(Mailbox mailbox, Fields result) {
        int blocking = mailbox.blocking();
        return result.putIf(blocking > 0, "earlier_unconfirmed", blocking)
                .putIf(
                        blocking > 0,
                        "next",
                        "A confirmation takes effect once all earlier messages are confirmed. Call receive to get them.");
    }

    private void awaitAcknowledged() {
        if (!client.drain(CONFIRM_TIMEOUT) || client.state() == ConnectionState.REFUSED) {
            throw new ToolException(
                    "NOT_CONFIRMED",
                    "the routers have not received the confirmation",
                    "It is resent when a router is reachable. If this process ends first, the messages are delivered again.");
        }
    }
}
