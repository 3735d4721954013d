package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.election.LeaderContactTracker;
import io.peerlink.server.raft.replication.CheckpointSender;
import io.peerlink.server.raft.replication.DurableAckFilter;
import io.peerlink.server.raft.replication.FollowerAppender;
import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.replication.LeadershipProof;
import io.peerlink.server.raft.replication.RouterRpc;
import io.peerlink.server.raft.transport.ReplyInterceptor;
import io.peerlink.server.raft.transport.RouterAddresses;
import io.peerlink.server.raft.transport.ServerProtocolFilter;
import io.peerlink.server.raft.transport.TargetIdInterceptor;
import io.peerlink.server.raft.tunnel.TunnelService;
import io.peerlink.server.tls.RouterTls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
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

/** Our configuration in Ratis' terms: every Ratis setting that we touch, with its reason. */
public final class RaftSettings {
    /** Largest entry. Above the largest batch: a batch closes after the command that reaches its limit. */
    private static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("4MB");
    /** For the others to be up. */
    private static final long FIRST_TURN_MS = 200;
    /** For an election by routers that have just started. */
    private static final long NEXT_TURN_MS = 400;

    private RaftSettings() {}

    /**
     * Ratis registers its gRPC services for clients and administration on the same port; only routers may use it.
     *
     * @param syncedIndex of the last entry that this router's disk has; any thread
     * @param leaderContact records replies to the leader
     * @param proof asks the followers when this router leads
     * @param positions where the appenders report what their followers need
     */
    static Parameters parameters(
            ServerConfig config,
            LongSupplier syncedIndex,
            LeaderContactTracker leaderContact,
            LeadershipProof proof,
            FollowerPositions positions,
            TunnelService tunnels,
            Optional<RouterTls> tls) {
        Parameters parameters = new Parameters();
        Optional<GrpcTlsConfig> mutualTls = tls.map(RaftSettings::mutualTls);
        mutualTls.ifPresent(conf -> GrpcConfigKeys.TLS.setConf(parameters, conf));
        CheckpointSender sender = new CheckpointSender(new RouterAddresses(config.routers()), mutualTls.orElse(null));
        RouterRpc.serve(new FollowerAppender.Shared(proof, positions, sender), parameters);
        DurableAckFilter syncedOnly = new DurableAckFilter(syncedIndex);
        // The one named last is asked first.
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> tunnels.addTo(builder)
                        .intercept(new ReplyInterceptor(leaderContact::onReply))
                        .intercept(new ReplyInterceptor(syncedOnly::onReply))
                        .intercept(new TargetIdInterceptor(config.routerId()))
                        .intercept(new ServerProtocolFilter()));
        return parameters;
    }

    /**
     * For all of Ratis' roles, router, client and administrator, at both ends. The managers follow the files, so Ratis needs no
     * restart for new ones. By the JDK's TLS and its choice of ciphers: with Netty's own, a suite that is missing on a platform
     * ends the server when the first connection comes (RATIS-2596).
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
        reads(properties);
        return properties;
    }

    private static void log(RaftProperties properties, CorruptionPolicy corruptionPolicy) {
        // Decided by SegmentFile: truncation is allowed only when nothing but an unfinished last entry is damaged.
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, corruptionPolicy);
        // An acknowledged entry is on disk. Both settings would break that (async-flush loses data in 3.3.0).
        RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
        RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
        // A metadata entry per commit doubles the fsyncs; without, a restarted router learns the commit from the
        // leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // The open segment is on the heap, entry by entry, and so are closed ones up to this. Followers in step seldom
        // read them, and one that is behind reads files. What is alive is what a collection of the whole heap takes its
        // time for.
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("2MB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 0);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("2MB"));
        // Direct memory, all of it in use from the start. Must hold the largest entry.
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("4160KB"));
        // Ratis writes zeros ahead of the entries, so that the sync of a small one seldom has to record a new
        // length. Zeros that a sync finds there go to the disk, too: with 1 MB, messages of 1 KiB dirtied twice as many
        // pages. And each term begins with a new segment, on all routers at once, amid a takeover; its first sync waits
        // for the zeros.
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("128KB"));
        // Our dedup is in the state machine, and what lives for seconds makes every collection of the young longer.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ZERO);
    }

    private static void replication(RaftProperties properties) {
        // Without its cure, a follower that lost entries stays behind for ever on an idle cluster.
        RaftConfigKeys.Rpc.setType(properties, new RouterRpc());
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_BYTES_MAX);
        // These two together or not at all: one alone is slower than neither. Without composing, a follower groups the
        // fsyncs of several requests; without pacing, a single entry leaves at once.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("8MB"));
        // A returning follower is tried again quickly and without end; the default waits up to 5 s between tries.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,10, 300ms," + Integer.MAX_VALUE);
    }

    /** CommandBatcher bounds what is under way. By what Ratis refuses beyond its own limit, all who wait are sent away. */
    private static void writes(RaftProperties properties, ServerConfig config) {
        int batches = config.raft().batchesInFlight();
        RaftServerConfigKeys.Write.setByteLimit(
                properties, SizeInBytes.valueOf((batches + 1) * ENTRY_BYTES_MAX.getSize()));
    }

    private static void elections(RaftProperties properties, ServerConfig config) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(config.raft().electionTimeoutMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, time(config.raft().electionTimeoutMax()));
        // Nobody leads at the very start, so there is nobody to wait for. In turns, by their ids: routers that start
        // together would often split the vote, and then wait for a whole time-out.
        long before = config.routers().stream()
                .filter(router -> router.id().compareTo(config.routerId()) < 0)
                .count();
        long turn = FIRST_TURN_MS + NEXT_TURN_MS * before;
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                properties, TimeDuration.valueOf(turn, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                properties, TimeDuration.valueOf(turn + 1, TimeUnit.MILLISECONDS));
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
        // Who stepped down because a majority was away does not stand for so long, by default for 10 s. If one of them
        // is back before, with
        // fewer entries, nobody else can be elected. Also how long a leader may stand still as a process before it
        // steps down.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, time(config.raft().electionTimeoutMax().multipliedBy(2)));
    }

    private static void snapshots(RaftProperties properties, ServerConfig config) {
        // CheckpointSchedule asks for them: Ratis would count entries only, and have all the work done while apply
        // stands.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(
                properties, config.raft().checkpointsKept());
        // DiskCleanup decides when to purge. Ratis would wait for 1024 more entries, which can be gigabytes.
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // A chunk lies on the heap at both ends, and each costs an fsync of Ratis' own.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("4MB"));
    }

    private static void reads(RaftProperties properties) {
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        // A lease is not safe in 3.3.0: a follower may vote for another candidate while it renews the old leader's
        // lease. And Ratis' heartbeats for a read are left out until more is committed: LeadershipProof has its own.
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
        RaftServerConfigKeys.Read.setLeaderHeartbeatCheckEnabled(properties, false);
        RaftServerConfigKeys.Read.setTimeout(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
