package io.peerlink.server.raft;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the log to one follower: Ratis' way over gRPC with a saving and four cures.
 *
 * <p><b>Fewer calls.</b> A follower that the majority can do without ({@link SpareFollowers}) gets many entries at once ({@link SparePace}).
 * Meanwhile its appender rests: new entries do not wake it, and every {@value #LOOK_MS} ms it looks whether it is needed.
 *
 * <p><b>No wake-up is lost</b> ({@link KeptSignal}).
 *
 * <p><b>No spinning</b> when a follower is gone.
 *
 * <p><b>An entry whose confirmation got lost</b> with its connection is sent once more when a heartbeat is accepted: Ratis 3.3.0 goes on behind it,
 * and hears of it only in the answer to a further entry. A leader that waits for that very confirmation has none: for its first entry, before
 * which it may not lead, there would never be one. A follower confirms again what it has, once its disk does ({@link SyncedOnly}).
 *
 * <p><b>A follower whose log is shorter than what it had confirmed</b> is sent what it lacks: Ratis 3.3.0 answers its refusal of a
 * heartbeat by offering the entry behind the confirmed ones again, without end (RATIS-2523). This lowers what is sent next and nothing
 * else: the follower's confirmed index stays as the leader remembers it, and what was committed with its help stays committed. That relies
 * on a majority still having those entries; if routers of a majority lost them together, they are gone, and this cure does not tell. It
 * works only in the leader that heard the confirmation (a new leader starts from nothing confirmed and finds the right place by itself),
 * only for the refusal of a heartbeat (refused entries take Ratis' own way), and not for entries that the leader has purged: Ratis then
 * sends a checkpoint.
 */
final class FollowerAppender extends GrpcLogAppender implements LeadershipProof.Follower {
    private static final Logger LOGGER = LoggerFactory.getLogger(FollowerAppender.class);
    /** How much later than another one a resting appender notices that it is needed. */
    private static final long LOOK_MS = 5;
    /** Who has not answered for longer does not keep up, or there is so little to send that nothing is won. */
    private static final long ANSWER_MS = 10;
    /** An answer is neither awaited nor taken note of for some microseconds: other threads than the heartbeats' see to it. */
    private static final long LOST_MS = 20;

    private static final long NONE = -1;

    private final SpareFollowers spares;
    private final LeadershipProof proof;
    private final SparePace pace = new SparePace();
    private final KeptSignal signal = new KeptSignal();
    /** Set by the appender thread before it looks at the log for the last time and waits. */
    private volatile boolean resting;
    /** The number of the first request whose answer somebody waits for. */
    private volatile long asked;
    /** The last entry that was sent, if it is not confirmed and no answer to it is awaited; else {@link #NONE}. As of the last heartbeat. */
    private volatile long unanswered = NONE;
    /** Since when. */
    private volatile long unansweredNanos;
    /** The number of the request that is being sent. Appender thread. */
    private long sending;

    FollowerAppender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            SpareFollowers spares,
            LeadershipProof proof) {
        super(server, state, follower);
        this.spares = spares;
        this.proof = proof;
        spares.add(follower.getId().toString(), this::keepsUp);
        proof.add(follower.getId().toString(), this);
    }

    @Override
    public long ask() {
        asked = getCallId();
        triggerHeartbeat();
        return asked;
    }

    /** Something is sent. If it was built before the question, something else has to follow. */
    @Override
    protected void resetHeartbeatTrigger() {
        super.resetHeartbeatTrigger();
        if (sending < asked) {
            triggerHeartbeat();
        }
    }

    /** The follower answered. On the network's thread, after Ratis has taken note of it and before it wakes the appender. */
    void onReply(AppendEntriesReplyProto reply) {
        if (reply.getResult() != AppendResult.SUCCESS) {
            return;
        }
        if (reply.getIsHearbeat()) {
            long last = lastUnanswered();
            if (last != unanswered) {
                unansweredNanos = System.nanoTime();
                unanswered = last;
            }
        }
        proof.accepted(getFollowerId().toString(), this, reply.getServerReply().getCallId());
    }

    private long lastUnanswered() {
        // In this order: the appender notes a request before it counts its entries as sent.
        long last = getFollower().getNextIndex() - 1;
        return last > getFollower().getMatchIndex()
                        && last > getRaftLog().getLastCommittedIndex()
                        && !hasPendingDataRequests()
                ? last
                : NONE;
    }

    private boolean isAnswerLost() {
        return unanswered != NONE
                && System.nanoTime() - unansweredNanos > TimeUnit.MILLISECONDS.toNanos(LOST_MS)
                && unanswered == lastUnanswered();
    }

    @Override
    public boolean hasAppendEntries() {
        return super.hasAppendEntries() || isAnswerLost();
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    @Override
    public void notifyLogAppender() {
        if (!resting || getHeartbeatWaitTimeMs() <= 0) {
            super.notifyLogAppender();
        }
    }

    /** Null: there is nothing to send now. */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        sending = callId;
        if (!heartbeat && isAnswerLost()) {
            return repeatUnanswered(callId);
        }
        if (mayRest()) {
            return null;
        }
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
        if (request != null && request.getEntriesCount() > 0) {
            pace.sent(System.nanoTime(), request.getEntriesCount(), request.getSerializedSize());
        }
        return request;
    }

    private AppendEntriesRequestProto repeatUnanswered(long callId) throws RaftLogIOException {
        long last = unanswered;
        unanswered = NONE;
        // Its answer confirms everything before it, too. What Ratis counts as sent stays as it is.
        return getLeaderState()
                .newAppendEntriesRequestProto(
                        getFollower(), List.of(getRaftLog().get(last)), getPrevious(last), callId);
    }

    private boolean keepsUp() {
        FollowerInfo follower = getFollower();
        return follower.getLastRpcResponseTime().elapsedTimeMs() < ANSWER_MS
                && follower.getMatchIndex() >= getRaftLog().getLastCommittedIndex();
    }

    private boolean mayRest() {
        long unsent = getRaftLog().getNextIndex() - getFollower().getNextIndex();
        if (getHeartbeatWaitTimeMs() <= 0 || !pace.mayWait(System.nanoTime(), unsent)) {
            return false;
        }
        RaftConfiguration routers = getServer().getRaftConf();
        List<String> voters = routers.getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .toList();
        // While routers are exchanged, two majorities count.
        return routers.getPreviousPeers().isEmpty()
                && spares.isSpare(getFollowerId().toString(), voters);
    }

    /**
     * Without a stream Ratis takes it that there is something to send. If there is not, it would look again at once: a
     * processor spent, until a heartbeat is due, just when a router is gone.
     */
    @Override
    public long getWaitTimeMs() {
        resting = mayRest();
        if (resting) {
            return LOOK_MS;
        }
        long wait = super.getWaitTimeMs();
        if (!hasAppendEntries()) {
            wait = Math.max(wait, getHeartbeatWaitTimeMs());
        }
        return unanswered == NONE ? wait : Math.min(wait, LOST_MS);
    }

    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        long confirmed = getFollower().getMatchIndex();
        boolean heartbeat = requestFirstIndex < 0;
        if (heartbeat && replyNextIndex <= confirmed) {
            LOGGER.warn(
                    "{} had confirmed entry {} and now needs entry {}: its disk lost some; they are sent again",
                    getFollowerId(),
                    confirmed,
                    replyNextIndex);
            return replyNextIndex;
        }
        return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }
}
