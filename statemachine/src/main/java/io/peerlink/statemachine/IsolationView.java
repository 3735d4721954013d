package io.peerlink.statemachine;

/** What the boundaries around isolated JWT issuers and around guests hide from a peer, under the rules of {@link StateView}. */
public interface IsolationView {
    /** Returns true if the viewer must not see the peer's presence, profile or keys. */
    boolean hidesPeer(String peer, String viewer);

    /** Returns true if the viewer is not a member of the group or queue, and the boundary keeps it from joining. */
    boolean hidesGroup(String group, String viewer);
}
