package io.peerlink.server.raft;

/** The checkpoints of this router's state. Thread-safe. */
public interface Checkpoints {
    /** Requires the next checkpoint to include everything that is applied now. Returns the last applied index. */
    long demand();

    /** Returns the index of the newest complete checkpoint, or 0 if there is none. */
    long newestIndex();
}
