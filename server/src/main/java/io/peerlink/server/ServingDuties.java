package io.peerlink.server;

import io.peerlink.relay.v1.LinkStatus;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.WaiterExchange;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.api.RemoteActivity;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionDrain;
import io.peerlink.server.edge.signal.SignalExchange;
import io.peerlink.server.link.LinkThread;
import io.peerlink.server.link.RouterStatuses;
import io.peerlink.server.raft.ApplyObserver;
import io.peerlink.server.replica.ClusterLog;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the client edge in step with the replica and with the other routers, whatever this router's role. It decides whether the router
 * serves, holds sessions through elections, and drains them when the router stops or is stale.
 */
public final class ServingDuties implements ApplyObserver {
    private static final Logger LOGGER = LoggerFactory.getLogger(ServingDuties.class);

    /** The Java SDK pings after 500 ms without a frame, and looks for another router after 1 s. */
    private static final long KEEP_ALIVE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

    /** In a long election, the routers become stale within about 600 ms of each other. */
    private static final long STALE_SPREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EdgeContext edge;
    private final LeaderGate gate;
    private final ClusterLog log;
    private final LinkThread thread;
    private final RemoteActivity remote;
    private final BooleanSupplier clockTrusted;
    private final SignalExchange signals;
    private final SessionDrain drain;
    private final OpenRequests requests;
    private long freshNanos;
    private long keepAliveSentNanos;
    private boolean wasStale;

    /** @param clockTrusted returns true if this router's clock may judge the expiry of credentials */
    public ServingDuties(EdgeContext edge, ClusterLog log, LocalApi api, BooleanSupplier clockTrusted) {
        this.edge = edge;
        this.gate = edge.leadership();
        this.log = log;
        this.thread = log.links().thread();
        this.remote = api.remoteActivity();
        this.clockTrusted = clockTrusted;
        this.signals = new SignalExchange(edge.signals(), log.links(), edge.batcher()::clockMs);
        this.drain = api.drain();
        this.requests = api.requests();
        this.keepAliveSentNanos = thread.nanoTime();
        this.freshNanos = keepAliveSentNanos;
        WaiterExchange.start(edge.config().routerId(), edge.dispatcher().workers(), log.links());
        log.observe(this::refresh);
    }

    /** Call it once the Raft node has started. */
    public void start() {
        thread.every(SessionDrain.STEP_MS, this::check);
    }

    /** Call it when this router gains or loses the leadership. */
    public void onLeadershipChanged() {
        thread.execute(this::refresh);
    }

    /** Refuses new sessions and starts to end the others. The future completes when they have ended. */
    public CompletableFuture<Void> drain() {
        gate.stop();
        thread.execute(this::check);
        return edge.sessions().clients() == 0 ? CompletableFuture.completedFuture(null) : drain.drained();
    }

    /** Blocks while requests are in progress, at most until the deadline. Without another router, no recipient could end their waits. */
    public void finishRequests(long deadlineNanos) {
        requests.finish(
                () -> System.nanoTime() - deadlineNanos >= 0 || edge.placement().isAlone());
    }

    private void check() {
        signals.flush();
        if (edge.format().isServable()) {
            refresh();
            log.check();
        } else {
            log.failReads();
        }
        // A leader without a majority steps down. Any other leader is merely slow, and its clients would gain nothing
        // by leaving.
        boolean stale = log.freshness().isStale() && !gate.isLeading();
        if (stale && !wasStale) {
            LOGGER.warn("not serving clients: no leader is reachable, or this router is too far behind it");
        } else if (wasStale && !stale) {
            LOGGER.info("serving clients: this router is current");
        }
        wasStale = stale;
        freshNanos = stale ? freshNanos : thread.nanoTime();
        boolean cutOff = stale && isCutOff();
        if (cutOff && !requests.isRefusing()) {
            // A change that still waits for its barrier is known not to have been executed.
            log.failReads();
        }
        requests.setCutOff(cutOff);
        drain.step(stale);
        sendKeepAlive();
    }

    /**
     * Returns true if the callers of this stale router would be better served by another. That is not so while it can relay their calls to
     * the leader, or while it takes part in an election that all routers wait for.
     */
    private boolean isCutOff() {
        RouterStatuses statuses = log.statuses();
        boolean othersServe = !edge.placement().isAlone() && thread.nanoTime() - freshNanos >= STALE_SPREAD_NANOS;
        return !statuses.reachesOtherLeader() && (othersServe || !statuses.hearsMajority());
    }

    private void sendKeepAlive() {
        long now = thread.nanoTime();
        // An isolated leader may not have stepped down yet, so its role is not enough.
        if (log.waitingNanos() >= KEEP_ALIVE_NANOS
                && now - keepAliveSentNanos >= KEEP_ALIVE_NANOS
                && !log.freshness().isStale()
                && edge.members().get().size() > 1) {
            keepAliveSentNanos = now;
            edge.sessions().sendKeepAlive();
        }
    }

    private void refresh() {
        if (!edge.format().isServable()) {
            return;
        }
        boolean served = gate.isServing();
        gate.setReplica(log.freshness().isCurrent() && clockTrusted.getAsBoolean(), log.responsiveLeader());
        RouterStatuses statuses = log.statuses();
        ServerConfig.RouterAddress self = edge.config().self();
        LinkStatus.Builder status = LinkStatus.newBuilder();
        if (gate.isServing() && !gate.isStopping()) {
            int freeSlots = edge.sessions().freeSlots();
            status.setFreeSlots(freeSlots).setAcceptsSessions(freeSlots > 0);
        }
        statuses.publish(status.setLeadingTerm(gate.term())
                .setSessions(edge.sessions().size())
                .setHasClients(edge.sessions().clients() > 0 || log.wasUsedRecently())
                .setListenerAddress(self.listener() ? self.client().toString() : "")
                .setPrefersListeners(!self.listener() && edge.config().preferListeners())
                .setDiskLow(edge.freeSpace().isLow())
                .build());
        statuses.leader()
                .ifPresent(leader ->
                        edge.freeSpace().setLeaderLow(statuses.of(leader.id()).getDiskLow()));
        edge.placement().update(statuses.of(self.id()), statuses.others());
        if (!served && gate.isServing()) {
            CompletableFuture.completedFuture(gate).thenAcceptAsync(LeaderGate::check, edge.work());
        }
    }

    @Override
    public void onDecided(List<Outcome> outcomes) {
        log.onDecided(outcomes);
    }

    @Override
    public void onApplied(ApplyResult result) {
        for (Effect effect : result.effects()) {
            if (effect instanceof Effect.AccessEnded ended) {
                edge.sessions().end(ended);
            }
        }
        // Everything below can reach a client, so it follows the revocations.
        edge.dispatcher().onApplied(result.effects());
        edge.signals().onApplied(result.effects());
        notifySessions(() -> remote.onApplied(result.outcomes()));
        log.onApplied(result);
    }

    @Override
    public void onInstalling() {
        log.onInstalling();
        gate.setReplica(false, Optional.empty());
        notifySessions(edge.sessions()::endForCheckpoint);
    }

    @Override
    public void onStateOpened() {
        log.onStateOpened();
        // A call that was in progress may have started to wait during the installation.
        notifySessions(edge.sessions()::endForCheckpoint);
    }

    /** A failing transport must not halt the apply thread. */
    private static void notifySessions(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOGGER.warn("failed to notify a session", e);
        }
    }
}
