package io.peerlink.server.raft;

import java.util.List;
import java.util.Optional;

/**
 * A snapshot of this router's Raft status.
 *
 * @param leaderId empty while no leader is known
 * @param leaderAddress the leader's client address
 * @param knownCommitIndex the highest commit index known from any router
 * @param catchUpIndex the index that this router must apply to recover from a gap in its log; 0 if it had none
 * @param checkpointIndex the index of the newest complete checkpoint; 0 if there is none
 * @param members all routers of the current configuration
 */
public record RouterStatus(
        Role role,
        long term,
        Optional<String> leaderId,
        Optional<String> leaderAddress,
        long commitIndex,
        long knownCommitIndex,
        long catchUpIndex,
        long appliedIndex,
        long checkpointIndex,
        List<Member> members) {

    /** Returns true if a leader is known. A leader that loses its majority steps down after about two election timeouts. */
    public boolean hasLeader() {
        return leaderId.isPresent();
    }

    /** Returns the number of entries that are known to be committed but are not yet applied here. */
    public long lag() {
        return Math.max(0, knownCommitIndex - appliedIndex);
    }

    /** Returns the members that count towards a majority. */
    public List<Member> voters() {
        return members.stream().filter(member -> !member.listener()).toList();
    }

    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        STARTING,
        LISTENER
    }

    /**
     * One router of the cluster.
     *
     * @param raftId see {@link io.peerlink.server.identity.RaftIds}
     */
    public record Member(String id, String clientAddress, String raftAddress, String raftId, boolean listener) {
        /** Creates a voter whose Raft id is its router id. */
        public Member(String id, String clientAddress, String raftAddress) {
            this(id, clientAddress, raftAddress, id, false);
        }
    }
}
