package io.peerlink.integration.torture.history;

/** Encodes the records about the webhook recipient, which has one conversation with one sender. */
public final class WebhookEvents {
    public static final int ACCEPTED = 204;
    public static final int REJECTED = 422;
    public static final int UNAVAILABLE = 503;

    private WebhookEvents() {}

    public static Event sent(long message, long sequence) {
        return of(Kind.WEBHOOK_SENT, sequence).number(message);
    }

    public static Event posted(long message, long sequence, long postId, int status) {
        return of(Kind.WEBHOOK_POSTED, sequence).number(message).hash(postId).code(status);
    }

    /** @param type the type of the inbox item */
    public static Event receipt(long sequence, String type) {
        return of(Kind.WEBHOOK_RECEIPT, sequence)
                .code(
                        switch (type) {
                            case "delivered" -> ACCEPTED;
                            case "failed" -> REJECTED;
                            default -> 0;
                        });
    }

    private static Event of(Kind kind, long sequence) {
        return Event.of(kind, Op.NONE, -1, -1, 0).place(sequence);
    }
}
