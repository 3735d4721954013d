package io.peerlink.server.edge.admin;

import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionDrain;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.format.ClusterFormat;
import java.util.concurrent.Executor;

/**
 * The edge components that the cluster and administrative handlers depend on.
 *
 * @param work runs tasks that must not run on an event loop
 */
public record AdminContext(
        ServerConfig config,
        ClusterTime clock,
        LeaderGate leadership,
        ClusterFormat format,
        SessionRegistry sessions,
        SessionDrain drain,
        Executor work) {}
