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
    OWNER;

    /** Converts this role to its protocol value. */
    io.peerlink.protocol.v1.GroupRole protocol() {
        return switch (this) {
            case READER -> io.peerlink.protocol.v1.GroupRole.READER;
            case MEMBER -> io.peerlink.protocol.v1.GroupRole.MEMBER;
            case ADMIN -> io.peerlink.protocol.v1.GroupRole.ADMIN;
            case OWNER -> io.peerlink.protocol.v1.GroupRole.OWNER;
        };
    }

    /** Converts a protocol value. An unknown role maps to READER, the least privileged one. */
    static GroupRole of(io.peerlink.protocol.v1.GroupRole role) {
        return switch (role) {
            case MEMBER -> MEMBER;
            case ADMIN -> ADMIN;
            case OWNER -> OWNER;
            case READER, GROUP_ROLE_UNSPECIFIED, UNRECOGNIZED -> READER;
        };
    }
}
