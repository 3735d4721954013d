package io.peerlink.statemachine.state;

import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.Role;
import io.peerlink.state.v1.UserRole;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Table;
import java.util.stream.Stream;

/** Decides whom a guest can see and write to. {@link Isolation} applies the result. Stateless. */
public final class Guests {
    /** Bounds the rooms of each kind that one decision reads. */
    private static final int ROOMS_MAX = 1_000;

    private Guests() {}

    public static boolean isGuest(Rows rows, String peer) {
        PeerRecord record = Peers.findOrEmpty(rows, peer);
        return record.getRole() == UserRole.USER_GUEST
                && !Peers.governingIssuer(record).isEmpty();
    }

    /** Returns true for the guest's back end, a peer that has written to it, and the peers of the rooms in which it is or is invited. */
    static boolean knows(Rows rows, String guest, String peer) {
        return guest.equals(peer)
                || Peers.isBackEndOf(
                        Peers.findOrEmpty(rows, peer),
                        Peers.findOrEmpty(rows, guest).getIssuer())
                || rows.get(Tables.CONVERSATIONS, KeyCodec.name(Conversations.direct(guest, peer))) != null
                || Stream.of(Tables.MEMBERSHIPS, Tables.MANAGED_MEMBERSHIPS, Tables.INVITATIONS)
                        .anyMatch(table -> rooms(rows, table, guest).anyMatch(room -> shows(rows, room, guest, peer)));
    }

    private static Stream<String> rooms(Rows rows, Table<?> table, String guest) {
        byte[] prefix = KeyCodec.prefix(guest);
        return rows.page(table, prefix, KeyCodec.endOf(prefix), ROOMS_MAX).stream()
                .map(row -> KeyCodec.nameAt(row.key(), prefix.length));
    }

    /** A former member and an imported sender count, because the room's history has their messages. */
    private static boolean shows(Rows rows, String room, String guest, String peer) {
        MemberRecord member = rows.get(Tables.MEMBERS, KeyCodec.names(room, peer));
        if (member != null) {
            return member.getRole() != Role.ROLE_READER || !GroupVisibility.hidesMembers(rows, room, guest);
        }
        FormerMemberRecord former = FormerMembers.find(rows, room, peer);
        return former != null && former.getCouldSend();
    }
}
