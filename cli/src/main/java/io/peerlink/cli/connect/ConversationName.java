package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkClient;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** Resolves the name that a user types for a conversation: a peer, a group, {@code #group}, or a conversation id. */
public final class ConversationName {
    private ConversationName() {}

    /** Returns the conversation id for a typed name. Names are case-insensitive, and routers store them in lower case. */
    public static CompletableFuture<String> resolve(PeerLinkClient client, String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        if (name.startsWith("#")) {
            return CompletableFuture.completedFuture(name.substring(1));
        }
        return client.conversation(name);
    }

    /** Resolves {@code CONVERSATION/SEQUENCE} to a message id. A conversation name alone selects its newest message. */
    public static CompletableFuture<MessageId> resolveMessage(PeerLinkClient client, String typed) {
        if (typed.indexOf('/') < 0) {
            return resolve(client, typed).thenCompose(conversation -> newest(client, conversation));
        }
        MessageId given = MessageId.parse(typed);
        return resolve(client, given.conversation())
                .thenApply(conversation -> new MessageId(conversation, given.sequence()));
    }

    /** Parses {@code CONVERSATION/SEQUENCE} for a call in which the routers resolve the name. A name alone is refused, because the newest message can change. */
    public static MessageId exactMessage(String typed) {
        return MessageId.parse(unresolved(typed));
    }

    /** Returns a typed name for a call in which the routers resolve it. Unlike {@link #resolve}, this needs no permission to read the history. */
    public static String unresolved(String typed) {
        return typed.startsWith("#") ? typed.substring(1) : typed;
    }

    private static CompletableFuture<MessageId> newest(PeerLinkClient client, String conversation) {
        return client.history(conversation, 0, 1).thenApply(page -> {
            List<HistoryMessage> messages = page.messages();
            if (messages.isEmpty()) {
                throw new CliException(ExitCode.NOT_FOUND, "UNKNOWN_MESSAGE", "no messages in " + conversation, "");
            }
            return messages.getLast().id();
        });
    }
}
