package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.server.raft.election.LeaderContactTracker;
import io.peerlink.server.raft.election.VoteRequestInterceptor;
import io.peerlink.server.raft.replication.CatchUpTracker;
import io.peerlink.server.raft.replication.CheckpointSender;
import io.peerlink.server.raft.replication.DurableAckFilter;
import io.peerlink.server.raft.replication.ExpeditedRouters;
import io.peerlink.server.raft.replication.FollowerAppender;
import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.replication.LeadershipProof;
import io.peerlink.server.raft.replication.RouterRpc;
import io.peerlink.server.raft.snapshot.IncomingCheckpoint;
import io.peerlink.server.raft.transport.ReplyInterceptor;
import io.peerlink.server.raft.transport.RouterAddresses;
import io.peerlink.server.raft.transport.ServerProtocolFilter;
import io.peerlink.server.raft.transport.TargetIdInterceptor;
import io.peerlink.server.raft.tunnel.TunnelService;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Translates the router's configuration to Ratis settings, and explains each setting that differs from Ratis' default. */
public final class RaftSettings {
    /** The entry size limit. It exceeds the batch limit, because a batch includes the command that crosses that limit. */
    private static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("4MB");
    /** The delay before the first election, which gives the other routers time to start. */
    private static final long FIRST_TURN_MS = 200;
    /** The spacing of first elections, which is long enough for an election among routers that have just started. */
    private static final long NEXT_TURN_MS = 400;

    private RaftSettings() {}

    /**
     * Builds the transport parameters. Ratis also serves its client and admin protocols on the Raft port, so an interceptor blocks them.
     *
     * @param syncedIndex supplies the index of the last entry on this router's disk; called on any thread
     * @param leaderContact records replies to the leader
     * @param proof confirms leadership with the followers
     * @param positions receives the positions of the followers from the appenders
     * @param onDamage called if a checkpoint is found damaged while it is sent
     * @param onVoteRequest called before a vote request is handled; must not block
     * @param isTrusted tests the Raft id of a request's sender
     */
    static Parameters parameters(
            ServerConfig config,
            String raftId,
            LongSupplier syncedIndex,
            LeaderContactTracker leaderContact,
            CatchUpTracker catchUp,
            LeadershipProof proof,
            FollowerPositions positions,
            ExpeditedRouters expedited,
            TunnelService tunnels,
            Consumer<DamagedFileException> onDamage,
            HistoryCheck history,
            Runnable onVoteRequest,
            Predicate<String> isTrusted,
            Optional<RouterTls> tls) {
        Parameters parameters = new Parameters();
        Optional<GrpcTlsConfig> mutualTls = tls.map(RaftSettings::mutualTls);
        mutualTls.ifPresent(conf -> GrpcConfigKeys.TLS.setConf(parameters, conf));
        CheckpointSender sender =
                new CheckpointSender(new RouterAddresses(config.routers()), mutualTls.orElse(null), onDamage);
        RouterRpc.serve(new FollowerAppender.Shared(proof, positions, sender, expedited), history, parameters);
        DurableAckFilter syncedOnly = new DurableAckFilter(syncedIndex);
        // Interceptors run in reverse order of registration.
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> tunnels.addTo(builder)
                        .intercept(new ReplyInterceptor(leaderContact::onReply))
                        .intercept(new ReplyInterceptor(syncedOnly::onReply))
                        .intercept(new IncomingCheckpoint())
                        .intercept(catchUp)
                        .intercept(new VoteRequestInterceptor(onVoteRequest))
                        .intercept(new TargetIdInterceptor(raftId, history, isTrusted))
                        .intercept(new ServerProtocolFilter()));
        return parameters;
    }

    /**
     * Builds the TLS configuration for all Ratis endpoints, on both the server and the client side. The key and trust managers reload their
     * files, so new certificates need no restart. It uses the JDK's provider and default ciphers. With Netty's defaults, a cipher suite
     * that the platform lacks stops the server at the first connection (RATIS-2596).
     */
    static GrpcTlsConfig mutualTls(RouterTls tls) {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(tls.raft().identity())
                .setTrustManager(tls.raft().trust())
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols(tls.routerProtocols())
                .build();
    }

    static RaftProperties properties(ServerConfig config, CorruptionPolicy corruptionPolicy) {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(DataDirectory.log(config.dataDir()).toFile()));
        GrpcConfigKeys.Server.setHost(properties, config.bindHost(config.self().raft()));
        GrpcConfigKeys.Server.setPort(properties, config.self().raft().port());
        log(properties, corruptionPolicy);
        replication(properties);
        writes(properties, config);
        elections(properties, config);
        snapshots(properties, config);

        return properties;
    }

    private static void log(RaftProperties properties, CorruptionPolicy corruptionPolicy) {
        // SegmentFile decides the policy: Ratis may truncate the log only if the sole damage is an unfinished last
        // entry.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, corruptionPolicy);
        // An acknowledged entry must be on disk. Both settings would break that (async-flush loses data in 3.3.0).
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // A metadata entry per commit would double the fsyncs. Instead, a restarted router learns the commit index from
        // the leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // Ratis keeps the open segment and the cached closed segments on the heap, and live heap lengthens full GC
        // pauses. A small cache
        // suffices: followers in sync rarely read closed segments, and lagging followers read from the files.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(RaftNode.SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 0);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("2MB"));
        // This is direct memory, fully allocated at startup. It must hold the largest entry.
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("4160KB"));
        // Ratis preallocates zeros, so that syncing a small entry rarely has to update the file size. The zeros are
        // synced too: with 1 MB,
        // messages of 1 KiB dirtied twice as many pages. Each term also starts a new segment on all routers during the
        // failover, and its
        // first sync waits for the zeros.
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("128KB"));
        // Disable the retry cache. The state machine deduplicates, and objects that live for seconds lengthen every
        // young GC.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ZERO);
    }

    private static void replication(RaftProperties properties) {
        // Use our appender. With Ratis' own, a follower that lost entries stays behind forever on an idle cluster.
        RaftConfigKeys.Rpc.setType(properties, new RouterRpc());
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_BYTES_MAX);
        // Change these two settings only together: either one alone is slower than neither. Without composing, a
        // follower shares one fsync
        // among several requests. Without the minimum wait, a single entry is sent immediately.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("8MB"));
        // The default of 8 requests would stall the pipeline between distant routers. Flow control bounds their bytes.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, NetworkDelay.WINDOW_MAX);
        // Retry a follower quickly and indefinitely. The default waits up to 5 s between attempts.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,10, 300ms," + Integer.MAX_VALUE);
    }

    /** Sets Ratis' write limit above the windows for proposals and for the leader's own commands, so that Ratis refuses no entry. */
    private static void writes(RaftProperties properties, ServerConfig config) {
        // Pipelining between distant routers can add the bytes of one more entry to a window.
        int batches = config.raft().batchesInFlight() + 1;
        RaftServerConfigKeys.Write.setByteLimit(
                properties, SizeInBytes.valueOf((2L * batches + 1) * ENTRY_BYTES_MAX.getSize()));
    }

    private static void elections(RaftProperties properties, ServerConfig config) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(config.raft().electionTimeoutMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, time(config.raft().electionTimeoutMax()));
        // There is no leader to wait for at startup. Stagger the first election by id, because routers that start
        // together would often
        // split the vote and then wait for a full timeout.
        long before = config.voters().stream()
                .filter(router -> router.id().compareTo(config.routerId()) < 0)
                .count();
        long turn = FIRST_TURN_MS + NEXT_TURN_MS * before;
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, TimeDuration.valueOf(turn, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, TimeDuration.valueOf(turn + 1, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // A leader that stepped down for lack of a majority does not run for election for this long (10 s by default).
        // If a router with
        // fewer entries returns in that time, no leader can be elected. This is also the process pause after which a
        // leader steps down.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, time(config.raft().electionTimeoutMax().multipliedBy(2)));
    }

    private static void snapshots(RaftProperties properties, ServerConfig config) {
        // CheckpointSchedule triggers checkpoints. Ratis would count only entries, and would pause apply for the whole
        // checkpoint.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(
                properties, config.raft().checkpointsKept());
        // DiskCleanup decides when to purge. Ratis would wait for 1024 more entries, which can be gigabytes.
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
