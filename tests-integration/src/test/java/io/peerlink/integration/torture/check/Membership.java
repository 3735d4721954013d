package io.peerlink.integration.torture.check;

import io.peerlink.client.ErrorCode;
import io.peerlink.integration.torture.history.Codes;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;

/** I8: only members receive a group's messages, only members can send to it, and every refusal about membership is correct. */
final class Membership extends Invariant {
    Membership() {
        super("I8 membership", Column.OTHER);
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() != Kind.FAIL) {
            return;
        }
        Memberships memberships = before.memberships();
        long asked = before.askedAt(event);
        // The ledger has not seen this refusal yet, so it still treats the refused join as possible. Search for an
        // earlier join instead.
        if (event.code() == Codes.of(ErrorCode.ALREADY_A_MEMBER)
                && !memberships.mayHaveBeenMember(event.conversation(), event.peer(), asked, asked)) {
            violated(() -> Names.peer(event.peer()) + " is in no group that it left: " + event);
        }
        // After a peer has asked to leave, its membership is no longer certain.
        long until = event.op() == Op.LEAVE ? asked - 1 : event.nanos();
        if (event.code() == Codes.of(ErrorCode.NOT_A_MEMBER)
                && memberships.wasMember(event.conversation(), event.peer(), asked, until)) {
            violated(() -> Names.peer(event.peer()) + " was refused, but is a member: " + event);
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        Memberships memberships = ledger.memberships();
        for (Sent message : ledger.sends()) {
            if (Names.isGroup(message.conversation)
                    && message.isAccepted()
                    && !memberships.mayHaveBeenMember(
                            message.conversation, message.sender, message.invoked, message.accepted)) {
                violated(() -> message + " was accepted, but its sender is no member");
            }
        }
        for (Lane lane : ledger.lanes()) {
            if (Names.isGroup(lane.conversation)) {
                check(ledger, lane);
            }
        }
    }

    private void check(Ledger ledger, Lane lane) {
        for (long place = 1; place <= lane.highest(); place++) {
            Sent message = lane.presentedAt(place) == 0 ? null : ledger.at(lane.conversation, place);
            if (message != null && !ledger.memberships().mayReceive(message, lane.receiver)) {
                violated(() -> message + " was given to " + Names.peer(lane.receiver) + ", who is no recipient");
            }
        }
    }
}
