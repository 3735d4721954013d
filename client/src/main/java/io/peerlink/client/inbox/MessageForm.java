package io.peerlink.client.inbox;

import io.peerlink.client.MessageId;
import io.peerlink.client.identity.Identity;
import io.peerlink.protocol.v1.Messages;

/** Validates the structure of messages received from a router. */
public final class MessageForm {
    private MessageForm() {}

    /**
     * Returns true if the ids, the sender and the group are well-formed. Applications display the sender and group next to verification
     * marks, and a sealed message signs only its conversation id. The sender must therefore be a valid name and the group must match the
     * conversation, or a router could spoof the display.
     */
    public static boolean isWellFormed(Messages run) {
        String conversation = run.getConversation();
        boolean direct = conversation.indexOf('~') >= 0;
        return MessageId.isLegal(conversation, run.getFirstSequence())
                && MessageId.isLegal(conversation, run.getFirstSequence() + run.getBodiesCount())
                && Identity.isToldName(run.getSender())
                && run.getGroup().equals(direct ? "" : conversation);
    }
}
