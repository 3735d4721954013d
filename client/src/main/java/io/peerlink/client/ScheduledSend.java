package io.peerlink.client;

import io.peerlink.client.encryption.Opener;
import io.peerlink.client.session.ViewMapper;
import io.peerlink.protocol.v1.ScheduledMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A pending schedule with everything that its sender wrote. See {@link OwnData#scheduled}. Thread-safe. */
public final class ScheduledSend {
    private final Schedule schedule;

    /** Has no sequence yet, so it must not be exposed. */
    private final HistoryMessage message;

    ScheduledSend(ScheduledMessage scheduled) {
        this.schedule = ViewMapper.schedule(scheduled);
        this.message = HistoryMessage.of(scheduled.getMessage(), Opener.none())
                .findFirst()
                .orElseThrow(() -> new PeerLinkException(
                        ErrorCode.NOT_PERMITTED,
                        "the token lacks the scope receive",
                        "Use a token with that scope.",
                        false));
    }

    /** Returns the schedule, whose content has the message's type and text. */
    public Schedule schedule() {
        return schedule;
    }

    /** Returns a copy of the body; empty if it is sealed. */
    public byte[] body() {
        return message.body();
    }

    /** Returns the headers in the sender's order. */
    public Map<String, String> headers() {
        return message.headers();
    }

    /** Returns the message that this one answers. */
    public Optional<MessageId> inReplyTo() {
        return message.inReplyTo();
    }

    /** Returns the message in whose thread this one will reply. */
    public OptionalLong thread() {
        return message.thread();
    }

    /** Returns the names that the sender gave. The routers resolve them when the message is sent. */
    public List<String> mentions() {
        return message.mentions();
    }

    /** Returns the job's order key. */
    public Optional<String> orderKey() {
        return message.orderKey();
    }
}
