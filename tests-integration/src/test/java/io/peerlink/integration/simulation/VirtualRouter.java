package io.peerlink.integration.simulation;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.peerlink.protocol.v1.PresenceState;
import io.peerlink.server.LeaderDuties;
import io.peerlink.server.ServingDuties;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.grpc.GrpcServices;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.session.ClusterSessions;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.Placement;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.housekeeping.Ticker;
import io.peerlink.server.link.LinkThread;
import io.peerlink.server.link.RouterLinks;
import io.peerlink.server.metrics.EdgeMeters;
import io.peerlink.server.replica.ClusterLog;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Formats;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Assembles a router's production components as {@code PeerLinkServer} does, in the simulated environment. */
final class VirtualRouter {
    private static final long CHECK_MS = 500;

    private final Network network;
    private final Replica replica;
    private final VirtualProcess process;
    private final SessionRegistry sessions;
    private final List<AutoCloseable> parts;
    private final Signals signals;
    private final LocalApi api;
    private final ServingDuties serving;

    /**
     * Starts the router in the replica's process.
     *
     * @param clockAheadMs the offset of its wall clock
     */
    VirtualRouter(ServerConfig config, Replica replica, Network network, long clockAheadMs) {
        this.network = network;
        this.replica = replica;
        this.process = replica.process();
        Scheduler scheduler = process.scheduler();
        ScheduledExecutorService timer = process.thread("timer");
        InstantSource clock = scheduler.wallClock(clockAheadMs);
        ClusterFormat format = new ClusterFormat(() -> Formats.NEWEST);
        LinkThread linkThread = new LinkThread(process.thread("links"), scheduler::nanoTime, failure -> {
            throw failure;
        });
        RouterLinks links = new RouterLinks(
                config,
                config.routerId(),
                () -> OptionalLong.of(1),
                replica::members,
                network.tunnels().dialer(process),
                linkThread);
        network.tunnels()
                .listen(
                        process,
                        tunnel -> links.accept(tunnel, relayed -> {
                            throw new AssertionError("the simulation relays nothing");
                        }));
        ClusterLog log = new ClusterLog(config, replica, replica, links, clock, scheduler.random());
        CommandBatcher batcher =
                new CommandBatcher(replica.proposals().watch(log), config.raft(), clock, process.thread("replies"));
        CommandBatcher own = new CommandBatcher(replica, config.raft(), clock, process.thread("own replies"));
        process.loop(() -> own.appendNext() || batcher.appendNext());
        Dispatcher dispatcher = new Dispatcher(replica, process.pool("pump"));
        Ticker ticker = new Ticker(own, replica, config, process.thread("tick"));
        LeaderGate leadership = new LeaderGate(replica::otherLeaderAddress, scheduler::nanoTime);
        sessions = new SessionRegistry(config.routerId(), config.limits(), scheduler.random());
        signals = new Signals(replica, process.pool("signals"), clock::millis, Set.of());
        EdgeContext context = new EdgeContext(
                config,
                config::retention,
                clock::millis,
                batcher,
                dispatcher,
                leadership,
                format,
                () -> config.routers().stream()
                        .map(router -> router.client().toString())
                        .toList(),
                sessions,
                new ClusterSessions(sessions, links, log),
                new Placement(),
                signals,
                new ApiTokens(log, List.of(), (_, _) -> {}),
                JwtIssuers.none(replica),
                ClientLimits.of(config, replica),
                new FreeSpace(Path.of("."), 0),
                new EdgeMeters(new SimpleMeterRegistry()),
                process.pool("work"),
                process.pool("query"),
                process.pool("search"),
                timer,
                new FewNonces(scheduler.random()));
        parts = List.of(ticker, dispatcher, own, log, batcher, linkThread);
        api = LocalApi.forPeers(context, log);
        serving = new ServingDuties(context, log, api, () -> true);
        LeaderDuties duties = new LeaderDuties(process.thread("duties"));
        duties.assume(new LeaderDuties.Duties(
                leadership,
                effects -> {},
                compared -> {},
                List.of(_ -> serving.onLeadershipChanged(), ticker::setLeading),
                replica::servingTerm));
        replica.listen(duties, serving);
        serving.start();
        timer.scheduleWithFixedDelay(signals::sweep, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(duties::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);

        network.listen(
                replica.address(),
                process,
                new GrpcServices(context.config(), api, api, context.limits().connections()).definitions());
    }

    VirtualProcess process() {
        return process;
    }

    LocalApi api() {
        return api;
    }

    int sessions() {
        return sessions.size();
    }

    long lastSeenMs(String peer) {
        return signals.unfilteredPresence(peer).getLastSeenMs();
    }

    boolean seesOnline(String peer) {
        return signals.unfilteredPresence(peer).getState() == PresenceState.PRESENCE_ONLINE;
    }

    /** Stops in the same order as {@code PeerLinkServer}: refuses new clients, redirects the attached ones, and closes the components. */
    void stop() {
        serving.drain().thenRun(this::close);
    }

    private void close() {
        sessions.goAway("the router is shutting down", replica.otherLeaderAddress());
        network.refuse(replica.address());
        try {
            for (AutoCloseable part : parts) {
                part.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
