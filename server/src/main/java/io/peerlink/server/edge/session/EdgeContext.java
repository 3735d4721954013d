package io.peerlink.server.edge.session;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.submit.CommandBatcher;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What every stream needs of the router.
 *
 * @param members where clients find all routers that the cluster has now, as host:port
 * @param observer hears what sessions ask for and get
 * @param work for what must not run on an event loop: signatures
 * @param queries for peers' queries, which may be many and long: nobody who attaches waits for them
 * @param timer for time-outs; its tasks only signal
 * @param random makes the nonces, so it must be unpredictable; any thread
 */
public record EdgeContext(
        ServerConfig config,
        CommandBatcher batcher,
        Dispatcher dispatcher,
        LeaderGate leadership,
        ClusterFormat format,
        Supplier<List<String>> members,
        SessionRegistry sessions,
        Signals signals,
        ApiTokens tokens,
        JwtIssuers issuers,
        ClientLimits limits,
        FreeSpace freeSpace,
        EdgeObserver observer,
        Executor work,
        Executor queries,
        ScheduledExecutorService timer,
        RandomGenerator random) {}
