package io.peerlink.integration.simulation;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model of the replicated log without Ratis. It provides Raft's guarantees and no others. A deposed leader accepts entries that never
 * commit, an entry can commit after its leader has died, and followers lag. Every term starts with an entry without commands.
 */
final class RaftModel {
    private final Scheduler scheduler;
    private final @Nullable Bug bug;
    private final List<Entry> committed = new ArrayList<>();
    private final List<Entry> uncommitted = new ArrayList<>();
    private final List<Replica> replicas = new ArrayList<>();
    private @Nullable Replica leader;
    private long term;
    private long nextIndex;
    private long lastReplication;
    private long roundTripNanos;
    private boolean steady;
    private long noMajorityUntil;
    private long commitNanos = 2_000_000;

    /**
     * A log entry.
     *
     * @param bytes the serialized batch; null for the first entry of a term
     * @param origin the append, if a simulated router proposed it
     */
    record Entry(
            long term,
            long index,
            @Nullable ByteString bytes,
            @Nullable Append origin) {}

    RaftModel(Scheduler scheduler, @Nullable Bug bug) {
        this.scheduler = scheduler;
        this.bug = bug;
    }

    void add(Replica replica) {
        replicas.add(replica);
    }

    List<Replica> replicas() {
        return replicas;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    @Nullable Bug bug() {
        return bug;
    }

    @Nullable Replica leader() {
        return leader;
    }

    boolean isLeader(Replica replica, long inTerm) {
        return leader == replica && term == inTerm;
    }

    /** Returns the number of committed entries, which every replica eventually applies. */
    int size() {
        return committed.size();
    }

    Entry at(int place) {
        return committed.get(place);
    }

    boolean isQuiet() {
        return uncommitted.isEmpty();
    }

    /** Sets the usual maximum commit latency. */
    void setCommitNanos(long nanos) {
        commitNanos = nanos;
    }

    /** Sets the round-trip time to a majority, which each commit and each proof of leadership takes in addition. */
    void setRoundTripNanos(long nanos) {
        roundTripNanos = nanos;
    }

    long roundTripNanos() {
        return roundTripNanos;
    }

    /** Turns off the occasional long delays of commits and followers. */
    void setSteady() {
        steady = true;
        commitNanos = 2_000_000;
    }

    /** Prevents commits for a while. */
    void stall(long nanos) {
        noMajorityUntil = Math.max(noMajorityUntil, scheduler.now() + nanos);
    }

    void propose(Append append) {
        replicate(new Entry(term, nextIndex++, append.bytes(), append));
        // The leader's intake drops almost every duplicate, so the model adds some for the state machine to skip.
        if (append.batch().getCommands(0).hasProposal() && scheduler.oneIn(20)) {
            replicate(new Entry(term, nextIndex++, append.bytes(), null));
        }
    }

    private void replicate(Entry entry) {
        uncommitted.add(entry);
        long most = !steady && scheduler.oneIn(40) ? 60 * commitNanos : commitNanos;
        lastReplication = Math.max(
                Math.max(lastReplication, noMajorityUntil),
                scheduler.now() + roundTripNanos + 100_000 + scheduler.upTo(most));
        long inTerm = term;
        scheduler.at(lastReplication, () -> reachedMajority(entry, inTerm));
    }

    /** Commits the entry and all before it. Entries of earlier terms commit only in this way. */
    private void reachedMajority(Entry entry, long inTerm) {
        if (term != inTerm || !uncommitted.contains(entry)) {
            return;
        }
        while (true) {
            Entry first = uncommitted.remove(0);
            committed.add(first);
            scheduler.trace().add(scheduler.now(), "committed", first.term(), first.index());
            if (first.equals(entry)) {
                break;
            }
        }
        replicas.forEach(replica -> replica.learnCommitted(steady || leader == replica));
    }

    /** Starts a new term. The new leader has all committed entries, and a random prefix of the uncommitted ones. */
    void elect(Replica elected) {
        Replica old = leader;
        term += 1 + scheduler.random().nextInt(2);
        leader = elected;
        int kept = scheduler.random().nextInt(uncommitted.size() + 1);
        List<Entry> carried = List.copyOf(uncommitted.subList(0, kept));
        uncommitted.clear();
        uncommitted.addAll(carried);
        nextIndex = carried.isEmpty()
                ? (committed.isEmpty() ? 0 : committed.get(committed.size() - 1).index() + 1)
                : carried.get(kept - 1).index() + 1;
        scheduler.trace().add(scheduler.now(), "leader", elected.number(), term);
        lastReplication = scheduler.now();
        replicas.forEach(replica -> replica.onLeaderChanged(elected, term, old == replica && old != elected));
        replicate(new Entry(term, nextIndex++, null, null));
    }

    /** Truncates the committed log, for the planted bug that acknowledges entries which only the old leader had. */
    void forgetBehind(int entries) {
        if (committed.size() > entries) {
            committed.subList(entries, committed.size()).clear();
            uncommitted.clear();
        }
    }

    /** Leaves the cluster without a leader if this replica was the leader. */
    void deposeIfLeader(Replica gone) {
        if (leader == gone) {
            leader = null;
            term++;
        }
    }

    long term() {
        return term;
    }
}
