package io.peerlink.client;

/** A member's permissions in a group. Each role includes the permissions of the roles declared before it. */
public enum GroupRole {
    /** Can only receive. */
    READER,
    /** Can send and receive. A peer that joins gets this role. */
    MEMBER,
    /** Can invite peers, and can remove, ban and change the role of readers and members. */
    ADMIN,
    /** Can perform any operation on any member. */
    OWNER
}
