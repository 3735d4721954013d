package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;

/** Everything that is known about one send. */
final class Sent {
    /** The time of an event that never happened. */
    static final long NEVER = Long.MAX_VALUE;

    final int client;
    final int sender;
    final int life;
    final long number;
    final int conversation;
    final long hash;
    final long invoked;
    /** The earliest time at which it may expire. */
    final long mayExpireFrom;

    /** When it was acknowledged; {@link #NEVER} if it was not. */
    long accepted = NEVER;

    Kind outcome = Kind.NOTHING;
    /** Its sequence in the conversation, as first reported; 0 if unknown. */
    long place;

    long toldRecipients;
    boolean presented;
    boolean stored;

    Sent(Event invoke) {
        client = invoke.client();
        sender = invoke.peer();
        life = invoke.life();
        number = invoke.number();
        conversation = invoke.conversation();
        hash = invoke.hash();
        invoked = invoke.nanos();
        mayExpireFrom = invoke.extra() == 0 ? NEVER : invoked + invoke.extra();
    }

    boolean isAccepted() {
        return outcome == Kind.OK;
    }

    @Override
    public String toString() {
        return Names.peer(sender) + "'s send " + life + "/" + number + " = " + Names.conversationName(conversation)
                + "/" + place + " (" + (outcome == Kind.NOTHING ? "no outcome" : outcome.name()) + ")";
    }
}
