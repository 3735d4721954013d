package io.peerlink.client;

/** What an issuer's user may do. */
public enum UserRole {
    /** The role of a new user. */
    MEMBER,
    /** Uses only the rooms to which it was added or invited, and sees and writes to only the peers in them. It creates no group or queue. */
    GUEST
}
