package io.peerlink.server.edge.admin;

import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.backup.ScheduledBackups;
import io.peerlink.server.cluster.RouterClient;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.server.edge.notification.Notifier;
import io.peerlink.server.edge.webhook.WebhookDispatcher;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.purge.PurgeCoordinator;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.node.Membership;
import io.peerlink.statemachine.snapshot.Checkpoint;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The dependencies of the cluster and administrative operations.
 *
 * @param newestCheckpoint supplies this router's newest checkpoint
 * @param others the client for calls to other routers
 * @param operators the operators that may administer the cluster
 * @param audit this router's audit log
 * @param backups empty if this router takes none
 */
public record ClusterAccess(
        LinearizableReads reads,
        Supplier<RouterStatus> status,
        Membership membership,
        DataDirectory data,
        HistoryCheck history,
        Supplier<Optional<Checkpoint>> newestCheckpoint,
        Supplier<RouterLoad> load,
        RouterClient others,
        OperatorList operators,
        AuditLog audit,
        PurgeCoordinator purges,
        WebhookDispatcher webhooks,
        Notifier notifier,
        UnsetRetentions unsetRetentions,
        Optional<ScheduledBackups> backups) {}
