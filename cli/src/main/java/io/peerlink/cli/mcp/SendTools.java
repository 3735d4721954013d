package io.peerlink.cli.mcp;

import io.peerlink.client.Encryption;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.Schedule;
import io.peerlink.client.SendReceipt;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The tools that send messages, requests and replies. They disable receipts, which would accumulate unread in the agent's inbox. */
record SendTools(PeerLinkClient client, Mailbox mailbox, MessageLookup lookup, MessageViews views, SendLimit sends) {
    private static final long DELAY_SECONDS_MAX = Duration.ofDays(365).toSeconds();
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);

    List<Tool> tools() {
        Parameter to = Parameter.word("to", "The name of a peer, or of a group or queue that you have joined.");
        Parameter text = Parameter.text("text", "The message.");
        Parameter ttl = Parameter.seconds(
                "ttl_seconds",
                "Discard the message if it is not confirmed in this time. Default: the cluster's maximum.",
                1,
                Integer.MAX_VALUE);
        Parameter orderKey = Parameter.word(
                        "order_key", "For a job: it starts after the earlier jobs with this key have ended.")
                .optional();
        return List.of(
                Tool.command(
                        "send",
                        "Send a message, or add a job to a queue. SENT means that it is stored durably and waits for its"
                                + " recipients. Use status to see whether they have handled it.",
                        this::send,
                        to,
                        text,
                        Parameter.word("in_reply_to", "The id of a message that this one answers.")
                                .optional(),
                        Parameter.integer(
                                "thread",
                                "Reply in the thread of this message: the number after the / in its id.",
                                1,
                                1L << 53),
                        Parameter.words(
                                        "mentions",
                                        "The names of up to 50 members to notify. Names in the text notify nobody.")
                                .optional(),
                        ttl,
                        orderKey,
                        Parameter.seconds(
                                "delay_seconds",
                                "Send it after this time. The result has a schedule in place of an id.",
                                0,
                                DELAY_SECONDS_MAX)),
                Tool.command(
                        "cancel",
                        "Cancel a message or job that you sent, for the recipients that have not confirmed it. Or cancel a schedule.",
                        this::cancel,
                        Parameter.word("id", "The id of the message or job.").optional(),
                        Parameter.integer("schedule", "The schedule that send returned.", 1, Integer.MAX_VALUE)),
                Tool.command(
                        "request",
                        "Send a message and wait for the first reply, which you then confirm like any message. After"
                                + " REQUEST_TIMED_OUT, do not resend: the request stays valid, and receive returns a late reply.",
                        this::request,
                        to,
                        text,
                        Parameter.waitSeconds(),
                        ttl,
                        orderKey),
                Tool.command(
                        "reply",
                        "Answer a message directly to its sender, and confirm it. To answer in a group, use send with in_reply_to.",
                        this::reply,
                        Parameter.word("id", "The id of the message to answer."),
                        text));
    }

    private Fields send(ToolCall call) throws InterruptedException {
        if (!call.has("delay_seconds")) {
            return sent(call.await(client.sendAsync(admit(call))));
        }
        return schedule(call.await(client.schedules().sendAfter(admit(call), call.seconds("delay_seconds", 0))));
    }

    private Fields cancel(ToolCall call) throws InterruptedException {
        if (call.has("id") == call.has("schedule")) {
            throw ToolException.badArgument("give either 'id' or 'schedule'");
        }
        return call.has("id")
                ? StatusView.of(call.await(client.cancel(call.id("id"))))
                : schedule(call.await(client.schedules().cancel(call.number("schedule", 0))));
    }

    private static Fields schedule(Schedule schedule) {
        return new Fields()
                .put("schedule", schedule.id())
                .put("state", schedule.state())
                .put("due_at", schedule.dueAt())
                .put("id", schedule.message())
                .putIf(schedule.message().isPresent(), "next", "The message was already sent. Pass its id to cancel.");
    }

    /** Builds the message, and counts it towards the send limit. */
    private OutgoingMessage admit(ToolCall call) {
        OutgoingMessage message = OutgoingMessage.text(call.text("to"), call.text("text"))
                .withoutReceipts()
                .withMentions(call.texts("mentions"));
        if (call.has("thread")) {
            message = message.inThread(call.number("thread", 0));
        }
        if (call.has("in_reply_to")) {
            message = message.inReplyTo(call.id("in_reply_to"));
        }
        if (call.has("ttl_seconds")) {
            message = message.withTtl(call.seconds("ttl_seconds", 0));
        }
        if (call.has("order_key")) {
            message = message.withOrderKey(call.text("order_key"));
        }
        sends.acquire();
        return message;
    }

    private Fields request(ToolCall call) throws InterruptedException {
        MessageId id =
                call.await(client.sendAsync(admit(call).requiringRecipients())).id();
        IncomingMessage reply = new ReplyWait(client, mailbox, call, id).await();
        return MessageViews.untrustedResult()
                .put("request_id", id)
                .put("reply", ReceiveTools.view(views, mailbox.show(reply)))
                .put("next", "Pass the reply's id to confirm after you have handled it.");
    }

    private Fields reply(ToolCall call) throws InterruptedException {
        MessageId id = call.id("id");
        Optional<IncomingMessage> received = mailbox.find(id);
        sends.acquire();
        SendReceipt receipt = received.isPresent()
                ? received.get()
                        .reply(call.text("text").getBytes(StandardCharsets.UTF_8), OutgoingMessage.TEXT, Duration.ZERO)
                : replyToStored(call, id);
        Fields result = sent(receipt);
        if (mailbox.awaitsConfirmation(id)) {
            mailbox.confirm(List.of(id), false);
            // The reply is sent, so a late acknowledgement must not fail the call. The client keeps resending it.
            client.drain(CONFIRM_TIMEOUT);
            ReceiveTools.withBlocking(mailbox, result.put("confirmed", List.of(id)));
        }
        return result;
    }

    private SendReceipt replyToStored(ToolCall call, MessageId id) throws InterruptedException {
        Envelope original = lookup.find(call, id);
        OutgoingMessage reply = OutgoingMessage.text(original.from(), call.text("text"))
                .inReplyTo(original.id())
                .withoutReceipts();
        return call.await(client.sendAsync(original.encryption() == Encryption.NONE ? reply : reply.sealed()));
    }

    private static Fields sent(SendReceipt receipt) {
        return new Fields()
                .put("id", receipt.id())
                .put("state", MessageStatus.State.SENT)
                .put("recipients", receipt.recipients());
    }
}
