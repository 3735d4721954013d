package io.peerlink.server.cluster;

import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.protocol.v1.RouterIdentity;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.config.ServerConfig.RouterAddress;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.statemachine.Formats;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a router that has lost its data but kept its id.
 *
 * <p>Each router remembers the incarnations of the others and rejects one that returns with an empty disk. Such a
 * router has forgotten its votes and acknowledgements, so it must not count towards a majority again. The check runs
 * before startup if the disk is empty. It repeats afterwards until every other router has been verified, because all
 * routers may start at the same time.
 *
 * <p>An empty disk has nothing to lose, so one rejection stops the router at first. Once this router and those it knows
 * form a majority, they may have acknowledged entries. From then on, only a majority of the others or the current
 * leader can stop it. Routers of another cluster are ignored.
 */
public final class RouterIdentityVerifier {
    private static final Logger LOGGER = LoggerFactory.getLogger(RouterIdentityVerifier.class);

    /** A second each. */
    private static final int REMOVED_POLLS = 10;

    private final ServerConfig config;
    private final DataDirectory data;
    private final RouterClient client;
    private final Set<String> verified = ConcurrentHashMap.newKeySet();
    private final IdentityRejectionQuorum votes = new IdentityRejectionQuorum();
    /** Where others listen that have a cluster without this router. */
    private final Set<String> notMemberAt = ConcurrentHashMap.newKeySet();
    /** How many looks in a row found this router forgotten. */
    private final AtomicInteger removedPolls = new AtomicInteger();
    /** What was logged about an address last: said once, not each second. */
    private final Map<String, String> lastLogged = new ConcurrentHashMap<>();

    public RouterIdentityVerifier(ServerConfig config, DataDirectory data, RouterClient client) {
        this.config = config;
        this.data = data;
        this.client = client;
    }

    /**
     * For a router whose disk is empty: asks the others that its configuration names. Blocks for up to two seconds.
     *
     * @throws StartRefusedException if one of them knows better
     */
    public void verifyBeforeFirstStart() {
        List<CompletableFuture<IntroduceResponse>> answers = config.routers().stream()
                .filter(router -> !router.id().equals(config.routerId()))
                .map(router -> client.introduce(router.client().toString(), self(config, data.owner())))
                .toList();
        for (CompletableFuture<IntroduceResponse> answer : answers) {
            IntroduceResponse response =
                    answer.exceptionally(unreachable -> null).join();
            if (response != null && isOfThisCluster(response)) {
                refusal(data.owner(), response).ifPresent(refusal -> {
                    throw refusal;
                });
                if (!data.owner().joined() && response.getHasEntries() && !response.getMember()) {
                    throw new StartRefusedException(
                            response.getSelf().getRouterId() + " belongs to a running cluster that has no router "
                                    + config.routerId(),
                            "start with --join, then: peerlink cluster add " + config.routerId());
                }
            }
        }
    }

    /**
     * Introduces this router to those it has not met since its start. Does not block.
     *
     * @param status knows the members of today
     * @param refused told if this router must not go on
     */
    public void verifyWithOthers(Supplier<RouterStatus> status, Consumer<StartRefusedException> refused) {
        RouterStatus now = status.get();
        if (!isRemoved(now)) {
            removedPolls.set(0);
        } else if (removedPolls.incrementAndGet() >= REMOVED_POLLS) {
            refused.accept(new StartRefusedException(
                    "router " + config.routerId() + " is no longer a member of the cluster",
                    "to reuse this machine, start it with a new id, an empty data directory and --join, then:"
                            + " peerlink cluster add"));
            return;
        }
        Set<String> others = others(now);
        for (String address : others) {
            if (!isVerified(address, now)) {
                client.introduce(address, self(config, data.owner())).whenComplete((response, unreachable) -> {
                    if (response != null) {
                        onResponse(address, response, now, others.size()).ifPresent(refused);
                    } else if (isNameUnknown(unreachable)) {
                        logOnce(address, "cannot resolve the host name");
                    }
                });
            }
        }
    }

    /** Asks the other members what time they have, in ms since 1970; fails for those that do not tell. Does not block. */
    public List<CompletableFuture<Long>> clocks(RouterStatus now) {
        if (now.members().stream().noneMatch(member -> member.id().equals(config.routerId()))) {
            // It waits to be added. That is not to be alone, with nobody who knows better.
            return List.of(CompletableFuture.failedFuture(new IllegalStateException("not a member yet")));
        }
        return now.members().stream()
                .filter(member -> !member.id().equals(config.routerId()))
                .map(member -> ask(member).thenApply(response -> clock(member, response)))
                .toList();
    }

    /** Asks the other members for the highest log format that they support, by router id. Does not block. */
    public Map<String, CompletableFuture<Integer>> supportedFormats(RouterStatus now) {
        return now.members().stream()
                .filter(member -> !member.id().equals(config.routerId()))
                .collect(Collectors.toMap(
                        Member::id, member -> ask(member).thenApply(RouterIdentityVerifier::supportedFormat)));
    }

    public static int supportedFormat(IntroduceResponse response) {
        return Math.max(Formats.BASELINE, response.getSupportedFormat());
    }

    /** Fails if another router than this member answers at its address. */
    private CompletableFuture<IntroduceResponse> ask(Member member) {
        return client.introduce(member.clientAddress(), self(config, data.owner()))
                .thenApply(response -> {
                    RouterIdentity other = response.getSelf();
                    if (!other.getClusterId().equals(config.clusterId())
                            || !other.getRouterId().equals(member.id())) {
                        throw new IllegalStateException("another router answers at " + member.clientAddress());
                    }
                    return response;
                });
    }

    private static long clock(Member member, IntroduceResponse response) {
        if (response.getClockMs() == 0) {
            throw new IllegalStateException(member.id() + " runs a version that does not report its clock");
        }
        return response.getClockMs();
    }

    /**
     * Whether this router was removed: by its own log it is or was a member, which one that waits to be added is not, even if it
     * has a part of the log.
     */
    private boolean isRemoved(RouterStatus now) {
        return now.members().stream().anyMatch(member -> member.id().equals(config.routerId()))
                && now.leaderId().isEmpty()
                && isUnknownToOthers();
    }

    /** Where the other routers listen for clients. */
    private Set<String> others(RouterStatus now) {
        Set<String> others = new HashSet<>();
        config.routers().stream().map(router -> router.client().toString()).forEach(others::add);
        now.members().forEach(member -> others.add(member.clientAddress()));
        others.remove(config.self().client().toString());
        others.removeIf(String::isEmpty);
        return others;
    }

    /** An address may have passed on to a successor: unless that one is known, nobody would notice when it loses its disk, too. */
    boolean isVerified(String address, RouterStatus now) {
        return verified.contains(address)
                && !notMemberAt.contains(address)
                && now.members().stream()
                        .filter(member -> member.clientAddress().equals(address))
                        .allMatch(member -> data.incarnationOf(member.id()).isPresent());
    }

    /**
     * Judges an answer.
     *
     * @param now how this router stood when it asked
     * @param others how many other routers there are
     * @return why this router must not go on, if enough others say so
     */
    Optional<StartRefusedException> onResponse(
            String address, IntroduceResponse response, RouterStatus now, int others) {
        if (!isOfThisCluster(response)) {
            votes.withdraw(address);
            return Optional.empty();
        }
        if (response.getHasEntries() && !response.getMember()) {
            notMemberAt.add(address);
        } else {
            notMemberAt.remove(address);
        }
        RouterIdentity other = response.getSelf();
        logRaftPortMismatch(other);
        Optional<StartRefusedException> refusal = refusal(data.owner(), response);
        if (refusal.isPresent()) {
            boolean leader = now.leaderId().filter(other.getRouterId()::equals).isPresent()
                    && now.leaderAddress().filter(address::equals).isPresent();
            logOnce(
                    address,
                    other.getRouterId() + " rejects this router: "
                            + refusal.get().getMessage());
            return votes.refused(address, refusal.get(), others, leader || !knowsMajority());
        }
        votes.withdraw(address);
        if (!data.meet(other.getRouterId(), other.getIncarnation())) {
            logOnce(address, other.getRouterId() + " restarted without its data and must not participate");
        } else if (response.getKnownIncarnation().equals(data.owner().incarnation())) {
            verified.add(address);
        }
        return Optional.empty();
    }

    /** Where routers listen for each other, the file says: with a wrong port there, one of the two would lead in vain. */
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
     * Whether most others said that the cluster has no such router when they were asked last. That is also so while it waits to be
     * added, so it ends none by itself.
     */
    public boolean isUnknownToOthers() {
        return IdentityRejectionQuorum.isMajority(
                notMemberAt.size(), config.routers().size() - 1);
    }

    /** Whether this router and those that it met, now or in an earlier run, are a majority. */
    private boolean knowsMajority() {
        List<RouterAddress> others = config.routers().stream()
                .filter(router -> !router.id().equals(config.routerId()))
                .toList();
        long known = others.stream()
                .filter(router -> data.incarnationOf(router.id()).isPresent())
                .count();
        return IdentityRejectionQuorum.isMajority(known + 1, others.size() + 1);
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

    /** Who is only down is no news here. gRPC would log a stack trace for an unknown name each time, so it does not. */
    private static boolean isNameUnknown(Throwable unreachable) {
        Throwable cause = unreachable;
        while (cause != null && !(cause instanceof UnknownHostException)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    private void logOnce(String address, String what) {
        if (!what.equals(lastLogged.put(address, what))) {
            LOGGER.error("at {}: {}", address, what);
        }
    }

    /** What another router of the same cluster has against this one. */
    private static Optional<StartRefusedException> refusal(Owner owner, IntroduceResponse response) {
        RouterIdentity other = response.getSelf();
        String known = response.getKnownIncarnation();
        if (!known.isEmpty() && !known.equals(owner.incarnation())) {
            return Optional.of(new StartRefusedException(
                    "the cluster knows router " + owner.routerId()
                            + " with a different data directory; without its original data it must not vote",
                    "set a new router-id in its configuration, start it with --join, then: peerlink cluster replace "
                            + owner.routerId() + " NEW_ID --client HOST:PORT --raft HOST:PORT"));
        }
        boolean otherJoined = new Owner("", "", "", other.getOrigin()).joined();
        if (!owner.joined() && !otherJoined && !other.getOrigin().equals(owner.origin())) {
            return Optional.of(new StartRefusedException(
                    other.getRouterId() + " was initialized with " + other.getOrigin() + ", this router with "
                            + owner.origin(),
                    "restore all routers from the same backup, or restore one and let the others join it"));
        }
        return Optional.empty();
    }

    /** Who this router is, for others. */
    public static RouterIdentity self(ServerConfig config, Owner owner) {
        RouterAddress address = config.self();
        return RouterIdentity.newBuilder()
                .setClusterId(owner.clusterId())
                .setRouterId(owner.routerId())
                .setIncarnation(owner.incarnation())
                .setOrigin(owner.origin())
                .setClientAddress(address.client().toString())
                .setRaftAddress(address.raft().toString())
                .build();
    }
}
