package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.SessionRegistry.SessionKey;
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
        ClientLimits limits,
        FreeSpace freeSpace,
        EdgeObserver observer,
        Executor work,
        Executor queries,
        ScheduledExecutorService timer,
        RandomGenerator random) {

    /**
     * Authenticates a unary request by the token of an attached session.
     *
     * @throws RouterException if this router is not the leader, or no session has the token
     */
    public SessionKey requireSession(String token) {
        leadership.requireServing();
        return sessions.sessionOf(token)
                .orElseThrow(
                        () -> new RouterException(ErrorCode.UNAUTHENTICATED, "no attached session has this token", ""));
    }
}
