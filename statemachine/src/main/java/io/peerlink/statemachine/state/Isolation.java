package io.peerlink.statemachine.state;

import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.InvitationRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.NameRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.PeerRecordOrBuilder;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The boundaries around isolated JWT issuers. Inside one are the issuer's users, and the groups and queues that they or its back end
 * created. The back end reaches both sides. A guest has a boundary of its own, around its rooms and the peers in them.
 */
public final class Isolation {
    private final Rows rows;
    private final Set<String> isolated;

    public Isolation(Rows rows, Set<String> isolated) {
        this.rows = rows;
        this.isolated = isolated;
    }

    /** Returns true if the viewer must neither see the peer nor write to it. */
    public boolean hidesPeer(String peer, String viewer) {
        return separates(peer, viewer) || isUnknownToGuest(peer, viewer);
    }

    private boolean isUnknownToGuest(String peer, String viewer) {
        return Guests.isGuest(rows, viewer) && !Guests.knows(rows, viewer, peer);
    }

    /** Returns true if an issuer's boundary lies between the two peers. */
    private boolean separates(String first, String second) {
        if (isolated.isEmpty()) {
            return false;
        }
        PeerRecord one = Peers.findOrEmpty(rows, first);
        PeerRecord other = Peers.findOrEmpty(rows, second);
        return !Peers.isBackEndOf(one, other.getIssuer())
                && !Peers.isBackEndOf(other, one.getIssuer())
                && differ(Peers.governingIssuer(one), Peers.governingIssuer(other));
    }

    /** Returns true if a boundary lies between the group or queue and the peer. */
    public boolean excludes(String group, String peer) {
        if (isolated.isEmpty()) {
            return false;
        }
        PeerRecord record = Peers.findOrEmpty(rows, peer);
        String side = sideOfGroup(group);
        return !Peers.isBackEndOf(record, side) && differ(side, Peers.governingIssuer(record));
    }

    /** Returns true if the inviter may bring the peer into the group. Only an issuer's back end can do so across its boundary. */
    public boolean permitsInvitation(String group, String inviter, String invitee) {
        if (hidesPeer(invitee, inviter)) {
            return false;
        }
        return !excludes(group, invitee)
                || Stream.of(sideOfGroup(group), Peers.governingIssuer(Peers.findOrEmpty(rows, invitee)))
                        .filter(isolated::contains)
                        .allMatch(issuer -> Peers.isBackEndOf(Peers.findOrEmpty(rows, inviter), issuer));
    }

    /** Returns true if the peer is on the group's side, or has an invitation that may cross to it. A guest always needs one. */
    public boolean permitsJoin(String group, String peer) {
        boolean excluded = excludes(group, peer);
        if (!excluded && !Guests.isGuest(rows, peer)) {
            return true;
        }
        InvitationRecord invitation = rows.get(Tables.INVITATIONS, KeyCodec.names(peer, group));
        return invitation != null
                && invitation.getGeneration() == Groups.generation(rows, group)
                && (!excluded || permitsInvitation(group, invitation.getBy(), peer));
    }

    /** Returns true if the viewer has no rights in the group or queue, and the boundary keeps it from joining. */
    public boolean hidesGroup(String group, String viewer) {
        return !permitsJoin(group, viewer) && GroupVisibility.rights(rows, group, viewer) == null;
    }

    /** Returns true if the name must appear unused to the viewer. A direct conversation from before the boundary keeps a peer known. */
    public boolean hides(String name, String viewer) {
        NameRecord record = isolated.isEmpty() && !Guests.isGuest(rows, viewer)
                ? null
                : rows.get(Tables.NAMES, KeyCodec.name(name));
        if (record == null) {
            return false;
        }
        return record.getKind() == NameKind.PEER
                ? hidesPeer(name, viewer)
                        && rows.get(Tables.CONVERSATIONS, KeyCodec.name(Conversations.direct(viewer, name))) == null
                : hidesGroup(name, viewer);
    }

    /** Returns the issuer on whose side the groups of this creator lie; empty for none. */
    static String sideOfCreator(PeerRecordOrBuilder creator) {
        return creator.getBackEndOf().isEmpty() ? creator.getIssuer() : creator.getBackEndOf();
    }

    /** A group that was created on no side takes the first one that its creator has afterwards. */
    private String sideOfGroup(String group) {
        GroupRecord record = Groups.findOrEmpty(rows, group);
        if (!record.getIssuer().isEmpty()) {
            return record.getIssuer();
        }
        PeerRecord creator = Peers.findOrEmpty(rows, record.getCreatedBy());
        return record.getCreatorSide() < creator.getFormerSidesCount()
                ? creator.getFormerSides(record.getCreatorSide())
                : sideOfCreator(creator);
    }

    private boolean differ(String issuer, String other) {
        return !issuer.equals(other) && (isolated.contains(issuer) || isolated.contains(other));
    }
}
