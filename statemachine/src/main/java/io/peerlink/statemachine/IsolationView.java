package io.peerlink.statemachine;

import java.util.Collection;
import java.util.Set;

/** What the boundaries around isolated JWT issuers and around guests hide from a peer, under the rules of {@link StateView}. */
public interface IsolationView {
    /** Returns true if the viewer must not see the peer's presence, profile or keys. */
    boolean hidesPeer(String peer, String viewer);

    /** Returns those of the viewers that must not see the profile of one of the peers, because of a boundary or a block. */
    Set<String> withoutProfiles(Collection<String> peers, Collection<String> viewers);

    /** Returns true if the viewer is not a member of the group or queue, and the boundary keeps it from joining. */
    boolean hidesGroup(String group, String viewer);
}
