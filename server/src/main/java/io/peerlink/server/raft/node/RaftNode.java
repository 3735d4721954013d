package io.peerlink.server.raft.node;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.ApplyObserver;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.ElectionTimeouts;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.LocalReplica;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.MembershipOutcome;
import io.peerlink.server.raft.NotLeaderException;
import io.peerlink.server.raft.OrderlyHalt;
import io.peerlink.server.raft.RaftCounts;
import io.peerlink.server.raft.RaftObserver;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.RouterStatus.Role;
import io.peerlink.server.raft.Routers;
import io.peerlink.server.raft.election.ClosedLogWatch;
import io.peerlink.server.raft.election.DiskStallDetector;
import io.peerlink.server.raft.election.LeaderContactTracker;
import io.peerlink.server.raft.election.LeaderWatch;
import io.peerlink.server.raft.election.LostMajorityDetector;
import io.peerlink.server.raft.election.MissingAppenderDetector;
import io.peerlink.server.raft.replication.CatchUpTracker;
import io.peerlink.server.raft.replication.FollowerPositions;
import io.peerlink.server.raft.replication.LeadershipProof;
import io.peerlink.server.raft.storage.DiskProbe;
import io.peerlink.server.raft.storage.DiskReserve;
import io.peerlink.server.raft.storage.DurableVote;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.server.raft.transport.RouterAddresses;
import io.peerlink.server.raft.tunnel.Tunnel;
import io.peerlink.server.raft.tunnel.TunnelClient;
import io.peerlink.server.raft.tunnel.TunnelService;
import io.peerlink.server.timer.Periodic;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.store.StoreUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.EarlyElection;
import org.apache.ratis.server.impl.JoiningListener;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This router's member of the Raft group. It starts and stops the Ratis server and exposes its state. Thread-safe after {@link #start}. */
public final class RaftNode implements LocalReplica, Routers, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(RaftNode.class);
    /** The size at which a router closes a log segment. */
    public static final long SEGMENT_BYTES = 2 << 20;

    /** The timeout for each follower that is tried. It is short, because the transfer delays shutdown. */
    private static final Duration HAND_OVER_LIMIT = Duration.ofMillis(1_500);

    private static final long CHECK_SECONDS = 1;
    private static final long MAJORITY_CHECK_MS = 250;
    private static final long LEADER_SILENCE_MS = 10_000;
    private static final long READ_LIMIT_SECONDS = 5;

    static {
        RatisMetrics.disableJmx();
    }

    private final RaftGroup group;
    private final RouterAddresses addresses;
    private final StoredData stored;
    private final HistoryCheck history;
    private final RaftServer server;
    private final Membership membership;
    private final TunnelService tunnelService = new TunnelService();
    private final TunnelClient tunnelClient;
    private final Duration electionTimeoutMax;
    private final boolean isListener;
    private final LeaderContactTracker leaderContact = new LeaderContactTracker();
    private final LeadershipProof proof = new LeadershipProof(this::isMajority, System::nanoTime);
    private final CatchUpTracker catchUp;
    private final OrderlyHalt halt;
    private final ClosedLogWatch closedLogWatch;
    private final DiskProbe diskProbe;
    private final DiskReserve diskReserve;
    private final DiskCleanup cleanup;
    private final CheckpointSchedule checkpoints;
    private final InFlightBatches inFlight = new InFlightBatches();
    private final ReplicatedStateMachine stateMachine;
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "raft-watch"));
    private final ScheduledExecutorService probing =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "disk-probe"));
    private final MissedSignals missedSignals = new MissedSignals(watch);
    private @Nullable RaftSubmitter submitter;
    private @Nullable LeaderWatch leaderWatch;

    /**
     * Builds the Ratis server. Refuses a log with any damage other than an unfinished last entry.
     *
     * @param data the identities of this router and of those that it has met
     * @param unknownToOthers returns true if most other routers report that this router is not a member
     * @param tls empty for plain text
     */
    public RaftNode(
            ServerConfig config,
            DataDirectory data,
            RaftObserver listener,
            BooleanSupplier unknownToOthers,
            Optional<RouterTls> tls,
            Halt onFault)
            throws IOException {
        this.halt = new OrderlyHalt(onFault);
        RatisCompatibility.check(RaftServer.class.getClassLoader());
        RaftGroup configured = RaftMembers.group(config);
        // A joining router gets its configuration from the leader that adds it. With its own configuration, it would
        // vote.
        this.group = data.owner().joined() ? RaftGroup.valueOf(configured.getGroupId()) : configured;
        this.isListener = config.self().listener();
        this.catchUp = new CatchUpTracker(group.getGroupId());
        this.addresses = new RouterAddresses(config.routers());
        this.stored = StoredData.of(config);
        stored.refuseInUse();
        stored.formatIfEmpty();
        stored.finishInstall();
        stored.refuseOtherFormat();
        stored.finishPurge();
        stored.refuseHole();
        stored.restoreConfiguration();
        this.stateMachine = new ReplicatedStateMachine(
                config.dataDir(), inFlight, listener, storage -> DurableVote.install(storage, halt), halt);
        this.history = new HistoryCheck(data, stateMachine::appliedState);
        this.tunnelClient = new TunnelClient(tls.map(RaftSettings::mutualTls).orElse(null), history);
        stateMachine.expedited().onAdded(config.routerId(), stateMachine::flushApplyBatch);
        stateMachine.afterEntry(missedSignals::onApplied);
        FollowerPositions positions = new FollowerPositions();
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(data.owner().raftId()))
                .setGroup(group)
                .setStateMachine(stateMachine)
                .setProperties(RaftSettings.properties(config, stored.log().corruptionPolicy()))
                .setParameters(RaftSettings.parameters(
                        config,
                        data.owner().raftId(),
                        this::confirmableIndex,
                        leaderContact,
                        catchUp,
                        proof,
                        positions,
                        stateMachine.expedited(),
                        tunnelService,
                        stateMachine.verifier()::haltDamaged,
                        history,
                        missedSignals::onElection,
                        raftId -> isTrusted(raftId, config, data),
                        tls))
                .setOption(StartupOption.RECOVER)
                .build();
        // Ratis keeps the first addresses that it learns. A router that joined would otherwise use the stale addresses
        // in the log.
        server.getServerRpc().addRaftPeers(configured.getPeers());
        server.getServerRpc().addRaftPeers(RaftMembers.configured(config, data.knownRaftIds()));
        this.electionTimeoutMax = config.raft().electionTimeoutMax();
        this.membership = new Membership(
                server,
                group.getGroupId(),
                stateMachine,
                addresses,
                new ElectionTimeouts(config.raft().electionTimeoutMin(), electionTimeoutMax));
        this.diskReserve = new DiskReserve(config.diskFreeMin());
        this.cleanup = new DiskCleanup(stateMachine, this::division, positions, diskReserve, config);
        this.checkpoints = new CheckpointSchedule(stateMachine, membership, cleanup, config);
        this.closedLogWatch = new ClosedLogWatch(this::division, server.getId(), unknownToOthers, halt);
        this.diskProbe = new DiskProbe(config.dataDir().resolve("disk.probe"), this::syncedIndex, halt);
    }

    /**
     * A restored router answers a configured router only after it has verified that router's identity. A voter of the old cluster has the
     * longer log, so it would otherwise win the election and overwrite the restored history.
     */
    private static boolean isTrusted(String raftId, ServerConfig config, DataDirectory data) {
        return !data.owner().restored()
                || config.routers().stream().noneMatch(router -> router.id().equals(raftId))
                || data.directoryIdOf(raftId).isPresent();
    }

    /** Makes Ratis throw where it would exit the JVM, for example if it cannot bind its port. It affects the whole JVM. */
    public static void disableExit() {
        ExitUtils.disableSystemExit();
    }

    /** Joins the group. Returns once the local log is loaded; a leader may be elected later. */
    public void start() throws IOException {
        try {
            server.start();
        } catch (IOException | RuntimeException e) {
            // Ratis does not always name the file.
            stored.log().refuseDamagedSegments();
            stored.refuseDamagedCheckpoint();
            throw e;
        }
        RaftServer.Division division = server.getDivision(group.getGroupId());
        RoleCheck role = new RoleCheck(division, isListener, halt);
        role.verify();
        if (isListener) {
            JoiningListener.assumeRole(division);
        }
        everySecond(role);
        submitter = new RaftSubmitter(
                (RaftClientAsynchronousProtocol) division,
                server.getId(),
                group.getGroupId(),
                inFlight,
                this::otherLeaderAddress);
        probing.scheduleWithFixedDelay(diskProbe, CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
        everySecond(closedLogWatch);
        everySecond(membership::sampleFollowers);
        everySecond(new DiskStallDetector(this::logProgress, this::transferLeadership, System::nanoTime));
        everySecond(new MissingAppenderDetector(this::division, membership::stepDown));
        everySecond(() -> unblockElections(division));
        Periodic.start(
                watch,
                MAJORITY_CHECK_MS,
                new LostMajorityDetector(this::division, this::isMajority, membership::stepDown));
        Periodic.start(watch, MAJORITY_CHECK_MS, () -> {
            // A candidate can also lose to a leader whose vote request never arrived.
            if (division.getInfo().isCandidate()) {
                missedSignals.onElection();
            }
        });
        missedSignals.start(division);
        watch.execute(RaftNode::warmUp);
        checkpoints.start();
        if (!isListener) {
            LeaderWatch started = new LeaderWatch(this::division, addresses, leaderContact, electionTimeoutMax, () -> {
                stateMachine.flushApplyBatch();
                missedSignals.onElection();
            });
            leaderWatch = started;
            stateMachine.onLeadershipChange(started::onLeadershipChange);
        }
    }

    private void everySecond(Runnable periodic) {
        Periodic.start(watch, TimeUnit.SECONDS.toMillis(CHECK_SECONDS), periodic);
    }

    private static void unblockElections(RaftServer.Division division) {
        if (EarlyElection.unblock(division, LEADER_SILENCE_MS)) {
            LOGGER.warn("cleared a stale busy flag that was blocking elections");
        }
    }

    /**
     * Warms up Ratis' message formatting. Ratis formats a message when an old leader's stream ends, even if it is not logged. The first
     * time takes about 70 ms, which would delay a failover.
     */
    private static void warmUp() {
        LOGGER.trace("{}", ProtoUtils.shortDebugString(AppendEntriesReplyProto.getDefaultInstance()));
    }

    /** Returns the current term if this router is the leader and may serve. */
    public OptionalLong servingTerm() {
        DivisionInfo info = division().getInfo();
        long term = info.getCurrentTerm();
        return info.isLeader() && info.isLeaderReady() && info.getCurrentTerm() == term
                ? OptionalLong.of(term)
                : OptionalLong.empty();
    }

    /** Returns the interface for membership and leadership changes. */
    public Membership membership() {
        return membership;
    }

    /** Returns this router's newest complete checkpoint. It may be deleted once newer ones exist. */
    public Optional<Checkpoint> newestCheckpoint() {
        return stateMachine.newestCheckpoint();
    }

    /** Takes a checkpoint of everything that this router has applied, and returns it. Blocks. */
    public Checkpoint takeCheckpoint() {
        MembershipOutcome outcome = membership.checkpoint().join();
        return newestCheckpoint()
                .filter(checkpoint -> outcome instanceof MembershipOutcome.Done)
                .orElseThrow(() -> new LogUnavailableException("the checkpoint failed: " + outcome));
    }

    public HistoryCheck history() {
        return history;
    }

    /** Returns the cluster clock of the last applied entry, or 0 if there is none. Never blocks. */
    public long appliedClockMs() {
        return stateMachine.appliedState().clockMs();
    }

    /** Returns the cluster format as of the last applied entry. Never blocks. */
    public int appliedFormat() {
        return stateMachine.appliedState().clusterFormat();
    }

    /** Returns the counters since startup. */
    public RaftCounts counts() {
        return stateMachine.counts();
    }

    /** Returns the resource usage of the tables, or empty while they are closed. */
    public Optional<StoreUsage> storeUsage() {
        return stateMachine.storeUsage();
    }

    /** Returns the free disk space below which new messages are refused; it grows with the tables. */
    public long diskReserveBytes() {
        return diskReserve.bytes();
    }

    /** Returns the log index of the newest purge that this router has finished, or 0. */
    public long purgedIndex() {
        return cleanup.purgedIndex();
    }

    /** Returns the log, which accepts entries only while this router leads. */
    public CommandLog log() {
        return submitter();
    }

    @Override
    public CompletableFuture<Void> awaitReadIndex() {
        return provenCommitIndex()
                .thenCompose(index -> whenApplied(index)
                        .orTimeout(READ_LIMIT_SECONDS, TimeUnit.SECONDS)
                        .exceptionally(timeout -> {
                            throw new LogUnavailableException("committed entries are not applied in time");
                        }));
    }

    @Override
    public CompletableFuture<Long> provenCommitIndex() {
        OptionalLong term = servingTerm();
        if (term.isEmpty()) {
            return CompletableFuture.failedFuture(new NotLeaderException(otherLeaderAddress()));
        }
        long index = division().getRaftLog().getLastCommittedIndex();
        return proof.ask().thenApply(proven -> {
            // A proof from a later term says nothing about this index.
            if (!servingTerm().equals(term)) {
                throw new NotLeaderException(otherLeaderAddress());
            }
            return index;
        });
    }

    @Override
    public CompletableFuture<Void> whenApplied(long index) {
        return stateMachine.waiters().await(index);
    }

    @Override
    public void expedite(String routerId) {
        stateMachine.expedited().add(routerId);
    }

    @Override
    public List<Member> members() {
        return peers(division()).stream()
                .map(this::member)
                .sorted(Comparator.comparing(Member::id))
                .toList();
    }

    /** Sets the replica's observer. Call it before {@link #start}. */
    public void listen(ApplyObserver listener) {
        stateMachine.listen(listener);
    }

    /** Returns true if these routers and this one form a majority. During joint consensus, they must do so in both configurations. */
    private boolean isMajority(Set<String> others) {
        RaftConfiguration routers = division().getRaftConf();
        return isMajority(others, routers.getCurrentPeers())
                && (routers.getPreviousPeers().isEmpty() || isMajority(others, routers.getPreviousPeers()));
    }

    private boolean isMajority(Set<String> others, Collection<RaftPeer> voters) {
        long with = voters.stream()
                .map(RaftPeer::getId)
                .filter(id -> id.equals(server.getId()) || others.contains(id.toString()))
                .count();
        return 2 * with > voters.size();
    }

    @Override
    public <T> T read(Function<StateView, T> query) {
        return stateMachine.read(query);
    }

    /** Returns the client address of the leader, or of the target of a transfer in progress, unless that is this router. */
    public Optional<String> otherLeaderAddress() {
        return leader().filter(peer -> !peer.getId().equals(server.getId()))
                .or(() -> membership.successor().flatMap(this::peer))
                .map(addresses::client);
    }

    @Override
    public Optional<Member> otherLeader() {
        return leader().filter(peer -> !peer.getId().equals(server.getId())).map(this::member);
    }

    @Override
    public Optional<Member> member(String id) {
        // RaftPeerId.valueOf would cache every id that a client asks for.
        return peers(division()).stream()
                .filter(RaftMembers.hasId(id))
                .findFirst()
                .map(this::member);
    }

    private Member member(RaftPeer peer) {
        return new Member(
                RaftMembers.routerId(peer.getId()),
                addresses.client(peer),
                addresses.raft(peer),
                peer.getId().toString(),
                RaftMembers.isListener(peer));
    }

    private static List<RaftPeer> peers(RaftServer.Division division) {
        return RaftMembers.all(division.getRaftConf());
    }

    /** Returns the ids of the members that do not respond to this router. The list is empty unless it is the leader. */
    public List<String> unreachableMembers() {
        RaftServer.Division division = division();
        Set<RaftPeerId> reachable = membership.reachable();
        return peers(division).stream()
                .filter(peer ->
                        !reachable.contains(peer.getId()) && division.getInfo().isLeader())
                .map(peer -> RaftMembers.routerId(peer.getId()))
                .toList();
    }

    /** Accepts tunnels from other routers. */
    public TunnelService tunnelService() {
        return tunnelService;
    }

    /** Opens tunnels to other routers. */
    public Tunnel.Dialer dialer() {
        return tunnelClient;
    }

    /** Returns the client addresses of all routers in the current configuration. */
    public List<String> clientAddresses() {
        return peers(division()).stream().map(addresses::client).toList();
    }

    /** Returns the name by which Ratis knows this member of its group. */
    public String memberName() {
        return RaftGroupMemberId.valueOf(server.getId(), group.getGroupId()).toString();
    }

    /** Returns the current role, term and indexes. */
    public RouterStatus status() {
        RaftServer.Division division = division();
        Optional<RaftPeer> leader = leader();

        return new RouterStatus(
                role(division),
                division.getInfo().getCurrentTerm(),
                leader.map(peer -> RaftMembers.routerId(peer.getId())),
                leader.map(addresses::client),
                division.getRaftLog().getLastCommittedIndex(),
                division.getCommitInfos().stream()
                        .mapToLong(CommitInfoProto::getCommitIndex)
                        .reduce(catchUp.committedIndex(), Math::max),
                catchUp.targetIndex(),
                division.getInfo().getLastAppliedIndex(),
                stateMachine.newestIndex(),
                members());
    }

    private Role role(RaftServer.Division division) {
        if (RaftMembers.find(division.getRaftConf(), server.getId()).isEmpty()) {
            // This router is waiting to be added.
            return Role.STARTING;
        }
        if (division.getInfo().isLeader()) {
            return Role.LEADER;
        }
        if (division.getInfo().isListener()) {
            return Role.LISTENER;
        }
        if (division.getInfo().isCandidate()) {
            return Role.CANDIDATE;
        }
        return division.getInfo().isFollower() ? Role.FOLLOWER : Role.STARTING;
    }

    private Optional<RaftPeer> leader() {
        if (isListener && leaderContact.isSilentFor(electionTimeoutMax)) {
            // A listener never campaigns, so Ratis would keep naming a dead leader.
            return Optional.empty();
        }
        return Optional.ofNullable(division().getInfo().getLeaderId()).flatMap(this::peer);
    }

    private Optional<RaftPeer> peer(RaftPeerId id) {
        return Optional.ofNullable(division().getRaftConf().getPeer(id));
    }

    @Override
    public void close() throws IOException {
        halt.stop();
        watch.shutdownNow();
        probing.shutdownNow();
        checkpoints.close();
        if (leaderWatch != null) {
            leaderWatch.close();
        }
        tunnelClient.close();
        server.close();
    }

    /**
     * Transfers leadership before shutdown, which is several times faster for clients than failure detection. Blocks until a transfer
     * succeeds or all followers have been tried. Does nothing on a follower.
     *
     * @return true if another router took over
     */
    public boolean handOver() {
        if (submitter == null || !division().getInfo().isLeader()) {
            return false;
        }
        for (RaftPeerId next : membership.followers()) {
            MembershipOutcome outcome = membership
                    .transfer(Optional.of(RaftMembers.routerId(next)), HAND_OVER_LIMIT)
                    .join();
            LOGGER.info("leadership transfer to {}: {}", next, outcome);
            if (outcome instanceof MembershipOutcome.Done) {
                return true;
            }
        }
        return false;
    }

    private DiskStallDetector.Log logProgress() {
        RaftServer.Division division = division();
        long last = division.getRaftLog().getNextIndex() - 1;
        return new DiskStallDetector.Log(division.getInfo().isLeader(), last, syncedIndex());
    }

    private void transferLeadership() {
        membership.transfer(Optional.empty()).thenAccept(outcome -> LOGGER.info("leadership transfer: {}", outcome));
    }

    /** Returns the index of the last entry on this router's disk. */
    private long syncedIndex() {
        return division().getRaftLog().getFlushIndex();
    }

    private long confirmableIndex() {
        return stateMachine.truncations().syncedIndex(this::syncedIndex);
    }

    RaftServer.Division division() {
        try {
            return server.getDivision(group.getGroupId());
        } catch (IOException e) {
            throw new LogUnavailableException("not a member of the group: " + e.getMessage());
        }
    }

    private RaftSubmitter submitter() {
        RaftSubmitter started = submitter;
        if (started == null) {
            throw new LogUnavailableException("not started");
        }
        return started;
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
