package io.peerlink.integration.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.integration.simulation.RaftModel.Entry;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Proposal;
import io.peerlink.server.raft.AppliedWaiters;
import io.peerlink.server.raft.ApplyObserver;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.LocalReplica;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.engine.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One router's view of the log: its applied entries, and which router it believes to be the leader. */
final class Replica implements CommandLog, LocalReplica {
    private static final long BELATED_NANOS = 3_000_000_000L;
    private static final long LAG_NANOS = 4_000_000;

    private final RaftModel raft;
    private final int number;
    private final String address;
    private StateMachine machine;
    private VirtualProcess process;
    private RaftObserver listener = new NoListener();
    private final List<Append> inFlight = new ArrayList<>();
    private final List<CompletableFuture<Long>> reads = new ArrayList<>();
    private ApplyObserver applyListener = new ApplyObserver() {};
    private AppliedWaiters waiters = new AppliedWaiters();
    private ProposalCheck proposals;
    private long lagsUntil;
    private boolean needsCheckpoint;
    private int applied;
    private int known;
    private boolean applying;
    private long leadsTerm;
    private long readyTerm;
    private long heardTerm;
    private @Nullable String leaderAddress;

    /** A placeholder listener that is used until the router is assembled. */
    private static final class NoListener implements RaftObserver {
        @Override
        public void onApplied(List<Effect> effects) {}

        @Override
        public void onLeaderReady() {}

        @Override
        public void onLeaderKnown() {}

        @Override
        public void onNotLeader() {}
    }

    Replica(RaftModel raft, int number, String address, VirtualProcess process, StateMachine machine) {
        this.raft = raft;
        this.number = number;
        this.address = address;
        this.process = process;
        this.machine = machine;
        this.proposals = new ProposalCheck(id(), raft.scheduler().trace());
    }

    int number() {
        return number;
    }

    String id() {
        return "n" + number;
    }

    ProposalCheck proposals() {
        return proposals;
    }

    String address() {
        return address;
    }

    VirtualProcess process() {
        return process;
    }

    StateMachine machine() {
        return machine;
    }

    int appliedEntries() {
        return applied;
    }

    private Scheduler scheduler() {
        return raft.scheduler();
    }

    void listen(RaftObserver router, ApplyObserver observer) {
        listener = router;
        applyListener = observer;
        observer.onStateOpened();
        waiters.advance(applied - 1);
    }

    /** Applies nothing for a while. It may then skip the missed entries, as if it had received a checkpoint. */
    void lag(long nanos, boolean thenCheckpoint) {
        lagsUntil = Math.max(lagsUntil, scheduler().now() + nanos);
        needsCheckpoint |= thenCheckpoint;
    }

    /** Restarts with a new process and a state that contains this many entries. Later entries are applied again. */
    void restart(VirtualProcess fresh, StateMachine restored, int entries) {
        process = fresh;
        machine = restored;
        waiters = new AppliedWaiters();
        proposals = new ProposalCheck(id(), scheduler().trace());
        inFlight.clear();
        reads.clear();
        applied = entries;
        known = entries;
        applying = false;
        leadsTerm = 0;
        readyTerm = 0;
        leaderAddress = null;
        learnCommitted(false);
    }

    /** Returns the term if this router is the ready leader. */
    OptionalLong servingTerm() {
        return leadsTerm > 0 && readyTerm == leadsTerm ? OptionalLong.of(leadsTerm) : OptionalLong.empty();
    }

    Optional<String> otherLeaderAddress() {
        return Optional.ofNullable(leaderAddress).filter(known -> !known.equals(address));
    }

    void onLeaderChanged(Replica elected, long term, boolean deposed) {
        long late = deposed
                ? scheduler().upTo(BELATED_NANOS)
                : elected == this ? 0 : scheduler().upTo(LAG_NANOS);
        process.after(late, () -> {
            if (term <= heardTerm) {
                return;
            }
            heardTerm = term;
            leaderAddress = elected.address;
            process.after(scheduler().upTo(LAG_NANOS), listener::onLeaderKnown);
            if (leadsTerm > 0) {
                stepDown();
            }
            if (elected == this) {
                leadsTerm = term;
                checkReady();
            }
        });
    }

    private void stepDown() {
        leadsTerm = 0;
        readyTerm = 0;
        Optional<String> other = otherLeaderAddress();
        // Ratis notifies the router and fails the requests on different threads, so either can happen first.
        process.after(scheduler().upTo(LAG_NANOS), listener::onNotLeader);
        for (Append append : List.copyOf(inFlight)) {
            process.after(
                    scheduler().upTo(LAG_NANOS),
                    () -> finish(append, new AppendResult.Unknown("not the leader", other)));
        }
        for (CompletableFuture<Long> read : List.copyOf(reads)) {
            read.completeExceptionally(new NotLeaderException(other));
        }
        reads.clear();
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        Append append = new Append(batch, process);
        scheduler()
                .trace()
                .add(
                        scheduler().now(),
                        "n" + number + " proposes",
                        batch.getCommandsCount(),
                        append.bytes().size());
        if (leadsTerm == 0) {
            append.finish(new AppendResult.Unknown("not the leader", otherLeaderAddress()));
            return append.result();
        }
        inFlight.add(append);
        if (raft.isLeader(this, leadsTerm)) {
            raft.propose(append);
        }
        return append.result();
    }

    private void finish(Append append, AppendResult how) {
        inFlight.remove(append);
        append.finish(how);
    }

    void learnCommitted(boolean atOnce) {
        int size = raft.size();
        long late = atOnce
                ? 0
                : scheduler().oneIn(30)
                        ? scheduler().upTo(BELATED_NANOS)
                        : scheduler().upTo(LAG_NANOS);
        process.after(late, () -> {
            known = Math.max(known, Math.min(size, raft.size()));
            applySoon();
        });
    }

    private void applySoon() {
        if (!applying && applied < known) {
            applying = true;
            process.after(20_000 + scheduler().upTo(200_000), this::applyNext);
        }
    }

    private void applyNext() {
        if (lagsUntil > scheduler().now()) {
            process.at(lagsUntil, this::applyNext);
            return;
        }
        if (needsCheckpoint && raft.leader() != this && leadsTerm == 0) {
            installCheckpoint();
        }
        needsCheckpoint = false;
        applying = false;
        if (applied < known) {
            Entry entry = raft.at(applied);
            applied++;
            apply(entry);
            checkReady();
            waiters.advance(entry.index());
            applySoon();
        }
    }

    private void installCheckpoint() {
        applyListener.onInstalling();
        for (; applied < known; applied++) {
            Entry entry = raft.at(applied);
            if (entry.bytes() != null) {
                machine.apply(new LogPosition(entry.term(), entry.index()), parse(entry.bytes()));
            }
        }
        applyListener.onStateOpened();
        waiters.advance(applied - 1);
    }

    private void apply(Entry entry) {
        ByteString bytes = entry.bytes();
        if (bytes == null || (raft.bug() == Bug.FOLLOWER_SKIPS_AN_ENTRY && number == 1 && applied == 20)) {
            return;
        }
        scheduler().trace().add(scheduler().now(), "n" + number + " applies", entry.term(), entry.index());
        Append own = entry.origin() != null && entry.origin().proposer() == process ? entry.origin() : null;
        ApplyResult result = machine.apply(
                new LogPosition(entry.term(), entry.index()),
                seenThroughBug(own != null ? own.batch() : parse(bytes)),
                outcomes -> {
                    proposals.onDecided(outcomes);
                    applyListener.onDecided(outcomes);
                });
        applyListener.onApplied(new ApplyResult(result.outcomes(), seenThroughBug(result.effects())));
        listener.onApplied(result.effects());
        if (own != null) {
            finish(own, new AppendResult.Applied(result.outcomes(), CompletableFuture.completedFuture(null)));
        }
    }

    private List<Effect> seenThroughBug(List<Effect> effects) {
        if (raft.bug() == Bug.ONLY_THE_LEADER_REVOKES && leadsTerm == 0) {
            return effects.stream()
                    .filter(effect -> !(effect instanceof Effect.AccessEnded))
                    .toList();
        }
        return raft.bug() == Bug.EFFECTS_FORGOTTEN && scheduler().oneIn(3) ? List.of() : effects;
    }

    private Batch seenThroughBug(Batch batch) {
        if (raft.bug() == Bug.PREVIOUS_IGNORED && batch.getCommands(0).hasProposal()) {
            Batch.Builder changed = batch.toBuilder();
            Proposal.Builder first = changed.getCommandsBuilder(0).getProposalBuilder();
            first.setPrevious(machine.view().lastProposal(first.getRouter()));
            return changed.build();
        }
        return raft.bug() == Bug.OWN_CLOCK_IN_APPLY && number == 1
                ? batch.toBuilder().setTimeMs(batch.getTimeMs() + 1).build()
                : batch;
    }

    private static Batch parse(ByteString bytes) {
        try {
            return Batch.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A leader serves once it has applied the first entry of its own term. */
    private void checkReady() {
        if (leadsTerm > 0
                && readyTerm != leadsTerm
                && applied > 0
                && raft.at(applied - 1).term() >= leadsTerm) {
            readyTerm = leadsTerm;
            listener.onLeaderReady();
        }
    }

    @Override
    public CompletableFuture<Void> awaitReadIndex() {
        return provenCommitIndex().thenCompose(this::whenApplied);
    }

    @Override
    public CompletableFuture<Long> provenCommitIndex() {
        long term = servingTerm().orElse(0);
        long index = raft.isLeader(this, term) ? raft.size() - 1 : applied - 1;
        CompletableFuture<Long> proven = new CompletableFuture<>();
        process.after(raft.roundTripNanos() + 100_000 + scheduler().upTo(LAG_NANOS), () -> {
            if (term == 0 || leadsTerm != term) {
                proven.completeExceptionally(new NotLeaderException(otherLeaderAddress()));
            } else if (raft.isLeader(this, term) || raft.bug() == Bug.BARRIER_WITHOUT_PROOF) {
                proven.complete(index);
            } else {
                // Without a majority, the read waits until the leader steps down.
                reads.add(proven);
            }
        });
        return proven;
    }

    @Override
    public CompletableFuture<Void> whenApplied(long index) {
        return waiters.await(index);
    }

    @Override
    public List<Member> members() {
        return raft.replicas().stream()
                .map(replica -> new Member(replica.id(), replica.address, replica.address))
                .toList();
    }

    @Override
    public void expedite(String routerId) {
        // The model defers nothing.
    }

    @Override
    public <T> T read(Function<StateView, T> query) {
        return query.apply(machine.view());
    }
}
