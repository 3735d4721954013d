package io.peerlink.server.raft.election;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;

/**
 * Records when this router last replied to its leader.
 *
 * <p>Ratis also resets a follower's election timer on vote requests. A follower that must reject a candidate with a
 * shorter log would therefore wait for as long as that candidate keeps asking. Thread-safe.
 */
// Ratis workaround: election-timer
public final class LeaderContactTracker {
    private final AtomicLong lastContactNanos = new AtomicLong(System.nanoTime());

    /** Returns the {@link System#nanoTime} of the last reply to a leader. */
    long lastContactNanos() {
        return lastContactNanos.get();
    }

    public boolean isSilentFor(Duration time) {
        return System.nanoTime() - lastContactNanos() > time.toNanos();
    }

    /** Records a reply to another router, and returns it unchanged. */
    public Object onReply(Object message) {
        if (isReplyToLeader(message)) {
            lastContactNanos.set(System.nanoTime());
        }
        return message;
    }

    private static boolean isReplyToLeader(Object message) {
        return message instanceof InstallSnapshotReplyProto
                || (message instanceof AppendEntriesReplyProto reply && reply.getResult() != AppendResult.NOT_LEADER);
    }
}
