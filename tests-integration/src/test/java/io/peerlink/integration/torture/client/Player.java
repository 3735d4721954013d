package io.peerlink.integration.torture.client;

import java.util.Set;

/** The actions of one peer. Each is recorded in the history. One thread at a time may call them. */
interface Player {
    int number();

    /** The groups of which the peer believes that it is a member. */
    Set<Integer> groups();

    /** Connects and starts to receive. */
    void arrive();

    /** Reads the peer's groups from the cluster, after a restart of the process. */
    void recallGroups();

    /** Stops receiving. With {@code settled}, it first waits for outstanding requests. */
    void depart(boolean settled);

    void sendTo(int peer);

    void sendToGroup(int group);

    void create(int group);

    void join(int group);

    void leave(int group);

    /** Marks the conversation of a recently received message read. */
    void markRead();

    /** Returns whether all requests have an outcome and the whole inbox is confirmed. */
    boolean isQuiet();

    /** Records that the peer has settled. */
    void noteQuiet();

    /** Records the stored history of a conversation. */
    void noteStored(int conversation);
}
