package io.peerlink.server.replica;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Proposal;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.link.LinkHandler;
import io.peerlink.server.link.LinkThread;
import io.peerlink.server.link.RouterLinks;
import io.peerlink.server.link.RouterStatuses;
import io.peerlink.server.raft.ApplyObserver;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LocalReplica;
import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The log and the linearizable reads of this router's clients, whichever router leads. It routes proposals and read barriers to the leader,
 * and serves those of other routers while it leads. Thread-safe.
 */
public final class ClusterLog implements CommandLog, LinearizableReads, LinkHandler, ApplyObserver, AutoCloseable {
    private static final long RESEND_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long DOUBT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RECENT_USE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String self;
    private final long giveUpNanos;
    private final long staleNanos;
    private final LocalReplica replica;
    private final CommandLog leaderLog;
    private final RouterLinks links;
    private final LinkThread thread;
    private final RouterStatuses statuses;
    private final ProposalLog proposals;
    private final ProposalIntake intake;
    private final ReadBarrier barrier;
    private final Freshness freshness;
    private volatile Runnable observer = () -> {};
    private volatile long usedNanos;
    private long resentNanos;

    /**
     * @param leaderLog accepts entries while this router leads
     * @param clock timestamps those entries
     * @param random must differ between processes
     */
    public ClusterLog(
            ServerConfig config,
            LocalReplica replica,
            CommandLog leaderLog,
            RouterLinks links,
            InstantSource clock,
            RandomGenerator random) {
        this.self = config.routerId();
        this.giveUpNanos = config.raft().giveUpAfter().toNanos();
        this.staleNanos = config.raft().staleAfter().toNanos();
        this.replica = replica;
        this.leaderLog = leaderLog;
        this.links = links;
        this.thread = links.thread();
        this.statuses = new RouterStatuses(self, links, replica::expedite, this::onLeaderChanged);
        this.proposals = new ProposalLog(self, random, this::send, thread::nanoTime);
        this.barrier = new ReadBarrier(this::commitIndex, replica::whenApplied, thread::after, thread::nanoTime);
        this.intake =
                new ProposalIntake(config, leaderLog, this::lastApplied, barrier::networkDelay, clock, thread::after);
        this.freshness = new Freshness(
                barrier::await,
                barrier::unansweredNanos,
                thread::nanoTime,
                config.raft().staleAfter(),
                this::changed);
        this.resentNanos = thread.nanoTime();
        this.usedNanos = resentNanos - RECENT_USE_NANOS;
        links.add(statuses);
        links.add(this);
    }

    /** Sets the task that runs on the link thread when the leader changes, the replica becomes current or clients start to use it. */
    public void observe(Runnable task) {
        observer = task;
    }

    private void changed() {
        thread.execute(observer);
    }

    public RouterLinks links() {
        return links;
    }

    public RouterStatuses statuses() {
        return statuses;
    }

    public Freshness freshness() {
        return freshness;
    }

    /** Returns the leader's id, unless it is unknown or slow to answer. */
    public Optional<String> responsiveLeader() {
        return leader().filter(_ -> barrier.unansweredNanos() < DOUBT_NANOS);
    }

    /** Returns false if no majority has confirmed a read barrier for as long as it takes a follower to become stale. */
    public boolean reachesMajority() {
        return barrier.silentNanos() < staleNanos;
    }

    /** Returns for how long the oldest proposal has waited, or 0. */
    public long waitingNanos() {
        return proposals.waitingNanos();
    }

    public boolean wasUsedRecently() {
        return thread.nanoTime() - usedNanos < RECENT_USE_NANOS;
    }

    private void used() {
        boolean before = wasUsedRecently();
        usedNanos = thread.nanoTime();
        if (!before) {
            changed();
        }
    }

    private Optional<String> leader() {
        return statuses.leader().map(RouterStatuses.Leader::id);
    }

    private boolean isLeader(String router) {
        return leader().filter(router::equals).isPresent();
    }

    private long lastApplied(String router) {
        return replica.read(view -> view.lastProposal(router));
    }

    @Override
    public boolean accepts(Command command) {
        return leaderLog.accepts(command);
    }

    /** A read barrier takes the same path as a proposal, and {@link Freshness} takes one twice per second. */
    @Override
    public NetworkDelay networkDelay() {
        return barrier.networkDelay();
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        used();
        CompletableFuture<AppendResult> result = proposals.propose(batch.getCommandsList());
        intake.flush();
        return result;
    }

    private void send(Proposal proposal) {
        leader().ifPresent(leader -> {
            if (leader.equals(self)) {
                intake.offer(proposal);
            } else {
                links.send(leader, LinkMessage.newBuilder().setProposal(proposal.toByteString()));
            }
        });
    }

    @Override
    public CompletableFuture<Void> awaitReadIndex() {
        used();
        return barrier.await();
    }

    @Override
    public <T> T read(Function<StateView, T> query) {
        return replica.read(query);
    }

    private CompletableFuture<Long> commitIndex() {
        String leader = leader().orElse(self);
        return leader.equals(self)
                ? ownCommitIndex()
                : links.request(leader, LinkMessage.newBuilder().setReadIndex(0))
                        .thenApply(response -> {
                            if (!response.hasReadIndex()) {
                                throw new NotLeaderException(Optional.empty());
                            }
                            return response.getReadIndex();
                        });
    }

    private CompletableFuture<Long> ownCommitIndex() {
        return CompletableFuture.completedFuture(replica).thenCompose(LocalReplica::provenCommitIndex);
    }

    @Override
    public void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {
        if (message.hasProposal() && isLeader(self)) {
            intake.offer(parse(message.getProposal()));
            intake.flush();
        } else if (message.hasReadIndex()) {
            ownCommitIndex()
                    .whenComplete((index, failure) -> respond.accept(
                            failure == null ? LinkMessage.newBuilder().setReadIndex(index) : LinkMessage.newBuilder()));
        }
    }

    private static Proposal parse(ByteString bytes) {
        try {
            CodedInputStream input = bytes.newCodedInput();
            input.enableAliasing(true);
            return Proposal.parseFrom(input);
        } catch (IOException e) {
            throw new IllegalArgumentException("another router sent a malformed proposal", e);
        }
    }

    @Override
    public void onOpened(String router) {
        if (isLeader(router)) {
            resend();
            barrier.retry();
        }
    }

    private void onLeaderChanged() {
        intake.clear();
        resend();
        barrier.retry();
        changed();
    }

    private void resend() {
        resentNanos = thread.nanoTime();
        proposals.resend();
        intake.flush();
    }

    /** Maintains the links and runs the timeouts. Call it about ten times per second on the link thread. */
    public void check() {
        long stalledNanos = proposals.stalledNanos();
        // A leader without a majority steps down. Any other leader is merely slow, and its clients would gain nothing
        // by leaving.
        if (stalledNanos >= giveUpNanos && !isLeader(self)) {
            proposals.abandon("no leader committed the request in time");
        } else if (Math.min(stalledNanos, thread.nanoTime() - resentNanos) >= RESEND_NANOS
                && (isLeader(self) || leader().filter(links::hasRoom).isPresent())) {
            resend();
        }
        barrier.check(giveUpNanos);
        freshness.check();
        links.maintain();
    }

    @Override
    public void onDecided(List<Outcome> outcomes) {
        forOwn(outcomes, proposals::decided);
    }

    @Override
    public void onApplied(ApplyResult result) {
        freshness.applied();
        forOwn(result.outcomes(), proposals::applied);
    }

    private void forOwn(List<Outcome> outcomes, Consumer<Outcome.Proposed> action) {
        for (Outcome outcome : outcomes) {
            if (outcome instanceof Outcome.Proposed proposed
                    && proposed.proposal().getRouter().equals(self)) {
                action.accept(proposed);
            }
        }
    }

    @Override
    public void onInstalling() {
        freshness.forget();
    }

    @Override
    public void onStateOpened() {
        proposals.restart(lastApplied(self));
    }

    /** Fails the read barriers that wait. */
    public void failReads() {
        barrier.check(0);
    }

    /** Fails the commands and reads that still wait. */
    @Override
    public void close() {
        proposals.abandon("the router is shutting down");
        failReads();
    }
}
