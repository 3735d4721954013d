package io.peerlink.integration.torture.history;

/** The operation of a request. Only append constants, because the files store ordinals. */
public enum Op {
    /** No request. */
    NONE,
    SEND,
    CREATE,
    JOIN,
    LEAVE,
    READ,
    /** A request that must be refused. */
    ATTACK;

    @SuppressWarnings("EnumOrdinal") // the constants are append only
    int number() {
        return ordinal();
    }
}
