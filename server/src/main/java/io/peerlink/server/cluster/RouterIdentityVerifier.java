package io.peerlink.server.cluster;

import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.relay.v1.HistoryStamp;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.server.identity.RaftIds;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.statemachine.Formats;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a router that has lost its data but kept its id, or that holds a history which the cluster has left.
 *
 * <p>Each router remembers the directory ids of the others and rejects one that returns with an empty disk. Such a
 * router has forgotten its votes and acknowledgements, so it must not count towards a majority again. The check runs
 * before startup if the disk is empty. It repeats afterwards until every other router has been verified, because all
 * routers may start at the same time.
 *
 * <p>An empty disk has nothing to lose, so one voter's rejection stops the router at first. Once this router and those it knows
 * form a majority, they may have acknowledged entries. From then on, only a majority of the other voters or the current
 * leader can stop it. A listener stops no running router. Routers of another cluster are ignored.
 *
 * <p>A router that does not serve repeats the check, because the voters may have been restored without it.
 *
 * <p>The same calls find a router that is too old for a rolling upgrade. This router stops before it writes an entry that would halt that one.
 */
public final class RouterIdentityVerifier {
    private static final Logger LOGGER = LoggerFactory.getLogger(RouterIdentityVerifier.class);

    /** A removed router halts after this many polls, which are one second apart. */
    private static final int REMOVED_POLLS = 10;

    private final ServerConfig config;
    private final DataDirectory data;
    private final RouterClient client;
    private final Set<String> verified = ConcurrentHashMap.newKeySet();
    private final IdentityRejectionQuorum votes = new IdentityRejectionQuorum();
    /** The addresses of routers that report that this router is not a member. */
    private final Set<String> notMemberAt = ConcurrentHashMap.newKeySet();
    /** The number of consecutive polls that found this router removed. */
    private final AtomicInteger removedPolls = new AtomicInteger();
    /** The last message logged for each address, to avoid repeating it every second. */
    private final Map<String, String> lastLogged = new ConcurrentHashMap<>();

    public RouterIdentityVerifier(ServerConfig config, DataDirectory data, RouterClient client) {
        this.config = config;
        this.data = data;
        this.client = client;
    }

    /**
     * Checks a router with an empty disk against the other configured routers. Blocks for up to two seconds.
     *
     * @throws StartRefusedException if any of them rejects this router
     */
    public void verifyBeforeFirstStart() {
        for (CompletableFuture<IntroduceResponse> answer : introduceToConfigured()) {
            IntroduceResponse response =
                    answer.exceptionally(unreachable -> null).join();
            if (response != null && isOfThisCluster(response)) {
                if (isOutdated(response)) {
                    throw outdated(response);
                }
                refusal(data.owner(), response).ifPresent(refusal -> {
                    throw response.getSelf().getListener() ? refusedByListener(response.getSelf(), refusal) : refusal;
                });
                if (!data.owner().joined() && response.getHasEntries() && !response.getMember()) {
                    throw new StartRefusedException(
                            response.getSelf().getRouterId() + " belongs to a running cluster that has no router "
                                    + config.routerId(),
                            "start with --join, then: peerlink cluster add " + config.routerId()
                                    + "; if it has lost its data, see: peerlink cluster help replace");
                }
            }
        }
    }

    /** If all voters have lost their disks, the listener has the last copy of the data. */
    private static StartRefusedException refusedByListener(RouterIdentity listener, StartRefusedException refusal) {
        return new StartRefusedException(
                "listener " + listener.getRouterId() + " reports that " + refusal.getMessage(),
                refusal.hint()
                        + "; if no voter has data, restore from the listener's data directory, or stop the listener to bootstrap an empty cluster");
    }

    private List<CompletableFuture<IntroduceResponse>> introduceToConfigured() {
        return config.routers().stream()
                .filter(router -> !router.id().equals(config.routerId()))
                .map(router -> client.introduce(router.client().toString(), self(config, data.owner())))
                .toList();
    }

    /**
     * Like {@link #isUnknownToOthers}, but asks the other routers unless that is already known. Ratis can shut down a removed router
     * before the first poll has its answers. Blocks for up to two seconds.
     */
    public boolean confirmUnknownToOthers() {
        if (isUnknownToOthers()) {
            return true;
        }
        long unknownAt = introduceToConfigured().stream()
                .filter(answer -> answer.thenApply(response -> isOfThisCluster(response) && votesNotMember(response))
                        .exceptionally(unreachable -> false)
                        .join())
                .count();
        return IdentityRejectionQuorum.isMajority(unknownAt, otherVoters().size());
    }

    /**
     * Sends this router's identity to the routers that have not been verified since startup, or to all if it does not serve. Does not block.
     *
     * @param epoch the epoch of this router's state, if it is known
     * @param clusterFormat the format of that state
     * @param refused called if this router must stop
     */
    public void verifyWithOthers(
            RouterStatus now,
            OptionalLong epoch,
            int clusterFormat,
            boolean serving,
            Consumer<StartRefusedException> refused) {
        if (!isRemoved(now)) {
            removedPolls.set(0);
        } else if (removedPolls.incrementAndGet() >= REMOVED_POLLS) {
            refused.accept(new StartRefusedException(
                    "router " + config.routerId() + " is no longer a member of the cluster",
                    "to reuse this machine, start it with an empty data directory and join-when-empty = true, then:"
                            + " peerlink cluster add"));
            return;
        }
        int voters = addresses(config.voters(), now.voters()).size();
        for (String address : addresses(config.routers(), now.members())) {
            if (!serving || !isVerified(address, now)) {
                client.introduce(address, self(config, data.owner())).whenComplete((response, unreachable) -> {
                    if (response == null) {
                        onFailure(address, unreachable);
                    } else if (isOutdated(response) && isOfThisCluster(response)) {
                        onOutdated(address, response, clusterFormat).ifPresent(refused);
                    } else {
                        onResponse(address, response, now, epoch, voters).ifPresent(refused);
                    }
                });
            }
        }
    }

    /** Returns the reason to stop, unless the cluster has been upgraded without the outdated router. */
    Optional<StartRefusedException> onOutdated(String address, IntroduceResponse response, int clusterFormat) {
        StartRefusedException refusal = outdated(response);
        if (clusterFormat < Formats.OLDEST_WRITTEN) {
            return Optional.of(refusal);
        }
        logOnce(address, refusal.getMessage() + "; stop it, install this version, and start it");
        return Optional.empty();
    }

    private static boolean isOutdated(IntroduceResponse response) {
        return response.getSupportedFormat() < Formats.OLDEST_WRITTEN;
    }

    private static StartRefusedException outdated(IntroduceResponse response) {
        return new StartRefusedException(
                response.getSelf().getRouterId()
                        + " runs a version older than 0.8.0, which cannot share a cluster with this one",
                "upgrade offline: stop all routers, install this version on each, and start them");
    }

    /** Requests the other voters' clocks, in epoch ms. A future fails if its member does not answer. Does not block. */
    public List<CompletableFuture<Long>> clocks(RouterStatus now, HistoryCheck history) {
        if (!isMember(now)) {
            // This router is waiting to be added. An empty list would mean a single-router cluster, which trusts its
            // own clock.
            return List.of(CompletableFuture.failedFuture(new IllegalStateException("not a member yet")));
        }
        return now.voters().stream()
                .filter(member -> !member.id().equals(config.routerId()))
                .map(member -> introduceTo(member, history).thenApply(IntroduceResponse::getClockMs))
                .toList();
    }

    /** Asks the other members for the highest log format that they support, by router id. Does not block. */
    public Map<String, CompletableFuture<Integer>> supportedFormats(RouterStatus now, HistoryCheck history) {
        return now.members().stream()
                .filter(member -> !member.id().equals(config.routerId()))
                .collect(Collectors.toMap(
                        Member::id,
                        member -> introduceTo(member, history).thenApply(IntroduceResponse::getSupportedFormat)));
    }

    /** Calls a member, and fails if a different or an outdated router responds at its address. */
    private CompletableFuture<IntroduceResponse> introduceTo(Member member, HistoryCheck history) {
        return client.introduce(member.clientAddress(), self(config, data.owner()))
                .thenApply(response -> {
                    RouterIdentity other = response.getSelf();
                    if (isOutdated(response)
                            || !other.getClusterId().equals(config.clusterId())
                            || !other.getRaftId().equals(member.raftId())
                            || !history.accepts(stamp(response), member.clientAddress())) {
                        throw new IllegalStateException("another router answers at " + member.clientAddress());
                    }
                    return response;
                });
    }

    private static HistoryStamp stamp(IntroduceResponse response) {
        HistoryStamp.Builder stamp = HistoryStamp.newBuilder()
                .setRaftId(response.getSelf().getRaftId())
                .setDirectoryId(response.getSelf().getIncarnation())
                .setOrigin(response.getSelf().getOrigin())
                .setRecipientDirectoryId(response.getKnownIncarnation());
        return (response.hasEpoch() ? stamp.setEpoch(response.getEpoch()) : stamp).build();
    }

    /**
     * Returns true if this router was removed. Its own log must list it as a member, which excludes a router that is waiting to be added,
     * even one that already has part of the log.
     */
    private boolean isRemoved(RouterStatus now) {
        return isMember(now) && now.leaderId().isEmpty() && (isUnknownToOthers() || isUnknownToVotersOf(now));
    }

    /** The configuration file may still list voters that have left, and they never answer. */
    private boolean isUnknownToVotersOf(RouterStatus now) {
        Set<String> voters = addresses(List.of(), now.voters());
        return IdentityRejectionQuorum.isMajority(
                voters.stream().filter(notMemberAt::contains).count(), voters.size());
    }

    private boolean isMember(RouterStatus now) {
        return now.members().stream()
                .anyMatch(member -> member.raftId().equals(data.owner().raftId()));
    }

    /** Returns the client addresses of these routers, without this router's own. */
    private Set<String> addresses(List<RouterAddress> configured, List<Member> members) {
        Set<String> others = new HashSet<>();
        configured.stream().map(router -> router.client().toString()).forEach(others::add);
        members.forEach(member -> others.add(member.clientAddress()));
        others.remove(config.self().client().toString());
        others.removeIf(String::isEmpty);
        return others;
    }

    /**
     * Returns true if the router at this address is verified. A replacement router may have taken over the address. Its directory id must be
     * recorded too, or a later loss of its disk would go undetected.
     */
    boolean isVerified(String address, RouterStatus now) {
        return verified.contains(address)
                && !notMemberAt.contains(address)
                && now.members().stream()
                        .filter(member -> member.clientAddress().equals(address))
                        .allMatch(member -> data.directoryIdOf(member.raftId()).isPresent());
    }

    /**
     * Evaluates another router's response.
     *
     * @param now this router's status when it sent the request
     * @param others the number of other voters
     * @return the reason to stop this router, if enough routers reject it
     */
    Optional<StartRefusedException> onResponse(
            String address, IntroduceResponse response, RouterStatus now, OptionalLong epoch, int others) {
        if (!isOfThisCluster(response)) {
            votes.withdraw(address);
            return Optional.empty();
        }
        if (votesNotMember(response)) {
            notMemberAt.add(address);
        } else {
            notMemberAt.remove(address);
        }
        RouterIdentity other = response.getSelf();
        logRaftPortMismatch(other);
        Optional<StartRefusedException> refusal =
                otherHistory(response, epoch).or(() -> refusal(data.owner(), response));
        if (refusal.isPresent()) {
            boolean leader = now.leaderId().filter(other.getRouterId()::equals).isPresent()
                    && now.leaderAddress().filter(address::equals).isPresent();
            logOnce(
                    address,
                    other.getRouterId() + " rejects this router: "
                            + refusal.get().getMessage());
            if (other.getListener()) {
                return Optional.empty();
            }
            // A router that knows this id from before the restore may belong to the old cluster.
            boolean predatesRestore =
                    data.owner().restored() && !response.getKnownIncarnation().isEmpty();
            return votes.refused(address, refusal.get(), others, leader || !(knowsMajority() || predatesRestore));
        }
        votes.withdraw(address);
        if (!data.recordDirectoryId(other.getRaftId(), other.getIncarnation())) {
            logOnce(address, other.getRouterId() + " restarted without its data and must not participate");
        } else if (response.getKnownIncarnation().equals(data.owner().directoryId())) {
            verified.add(address);
        }
        return Optional.empty();
    }

    /**
     * Returns the reason to stop if the other router has another epoch. The epoch of a known directory is ignored, because a router that has
     * just installed a restored checkpoint has the backup's epoch until its next entry.
     */
    private Optional<StartRefusedException> otherHistory(IntroduceResponse response, OptionalLong epoch) {
        RouterIdentity other = response.getSelf();
        if (epoch.isEmpty()
                || !response.hasEpoch()
                || response.getEpoch() == epoch.getAsLong()
                || data.directoryIdOf(other.getRaftId()).equals(Optional.of(other.getIncarnation()))) {
            return Optional.empty();
        }
        return Optional.of(new StartRefusedException(
                other.getRouterId() + " holds another history, which began at "
                        + Instant.ofEpochMilli(response.getEpoch()) + "; this router's history began at  "
                        + Instant.ofEpochMilli(epoch.getAsLong()),
                "if the cluster was restored or created again, move this data directory aside, because it may have later messages;"
                        + " then start with an empty one and join-when-empty = true, and run: peerlink cluster replace "
                        + config.routerId()));
    }

    /** Logs a wrong Raft port in the configuration. With such a port, this router could not replicate to the other one. */
    private void logRaftPortMismatch(RouterIdentity other) {
        config.routers().stream()
                .filter(router -> router.id().equals(other.getRouterId())
                        && !other.getRaftAddress().isEmpty())
                .filter(router -> router.raft().port()
                        != HostPort.of(other.getRaftAddress()).port())
                .forEach(router -> logOnce(
                        other.getRaftAddress(),
                        other.getRouterId() + " listens for routers at this address, not at " + router.raft()
                                + " as configured on this router"));
    }

    /**
     * Returns true if a majority of the other voters last reported that this router is not a member. This also holds while it waits to be
     * added, so it is not sufficient to stop the router.
     */
    public boolean isUnknownToOthers() {
        return IdentityRejectionQuorum.isMajority(
                notMemberAt.size(), otherVoters().size());
    }

    /** Returns true if this router and the routers that it has met, in this or an earlier run, form a majority. */
    private boolean knowsMajority() {
        long known = otherVoters().stream()
                .filter(router ->
                        data.knownRaftIds().stream().map(RaftIds::routerId).anyMatch(router.id()::equals))
                .count();
        return IdentityRejectionQuorum.isMajority(
                known + (config.self().listener() ? 0 : 1), config.voters().size());
    }

    private List<RouterAddress> otherVoters() {
        return config.voters().stream()
                .filter(router -> !router.id().equals(config.routerId()))
                .toList();
    }

    private static boolean votesNotMember(IntroduceResponse response) {
        return !response.getSelf().getListener() && response.getHasEntries() && !response.getMember();
    }

    private boolean isOfThisCluster(IntroduceResponse response) {
        RouterIdentity other = response.getSelf();
        boolean ours = other.getClusterId().equals(config.clusterId());
        if (!ours) {
            logOnce(
                    other.getClientAddress(),
                    other.getRouterId() + " belongs to cluster " + other.getClusterId()
                            + ", but this router belongs to "
                            + config.clusterId()
                            + "; ignoring it: correct cluster-id or the list of routers");
        }
        return ours;
    }

    /**
     * Logs a host name that does not resolve, because gRPC's own logging of it is disabled. That is only a warning, because a container or
     * a pod has no name until it runs. Other failures mean that the router is down, and are not logged here.
     */
    void onFailure(String address, Throwable unreachable) {
        String what = "cannot resolve the host name";
        if (isNameUnknown(unreachable) && isNewMessage(address, what)) {
            LOGGER.warn("at {}: {}", address, what);
        }
    }

    private static boolean isNameUnknown(Throwable unreachable) {
        Throwable cause = unreachable;
        while (cause != null && !(cause instanceof UnknownHostException)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    private void logOnce(String address, String what) {
        if (isNewMessage(address, what)) {
            LOGGER.error("at {}: {}", address, what);
        }
    }

    /** Records a message about an address. Returns true if it differs from the previous one. */
    private boolean isNewMessage(String address, String what) {
        return !what.equals(lastLogged.put(address, what));
    }

    /** Returns the reason why another router of the same cluster rejects this one, if any. */
    private static Optional<StartRefusedException> refusal(Owner owner, IntroduceResponse response) {
        RouterIdentity other = response.getSelf();
        String known = response.getKnownIncarnation();
        if (!known.isEmpty() && !known.equals(owner.directoryId())) {
            return Optional.of(new StartRefusedException(
                    "the cluster knows router " + owner.routerId()
                            + " with a different data directory; without its original data it must not vote",
                    "start it with an empty data directory and join-when-empty = true, then: peerlink cluster replace "
                            + owner.routerId()));
        }
        boolean otherJoined = new Owner("", "", "", other.getOrigin()).joined();
        if (!owner.joined() && !otherJoined && !other.getOrigin().equals(owner.origin())) {
            return Optional.of(new StartRefusedException(
                    other.getRouterId() + " holds another history: it was initialized with " + other.getOrigin()
                            + ", this router with " + owner.origin(),
                    "restore all routers from the same backup, or restore one and let the others join it"));
        }
        return Optional.empty();
    }

    /** Builds the identity that this router presents to other routers. */
    public static RouterIdentity self(ServerConfig config, Owner owner) {
        RouterAddress address = config.self();
        return RouterIdentity.newBuilder()
                .setClusterId(owner.clusterId())
                .setRouterId(owner.routerId())
                .setIncarnation(owner.directoryId())
                .setOrigin(owner.origin())
                .setRaftId(owner.raftId())
                .setListener(address.listener())
                .setClientAddress(address.client().toString())
                .setRaftAddress(address.raft().toString())
                .build();
    }
}
