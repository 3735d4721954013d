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
 * Finds out routers that are not who their id says: each router remembers the incarnations of the others, so one that comes
 * back with an empty disk is told that it was somebody before. It forgot its votes and what it acknowledged, so it must not
 * count for a majority again. Asked before the start if the disk is empty, and afterwards until every other one was met, as
 * all may be starting at the same time.
 *
 * <p>An empty disk has nothing to lose, so before the start one voice of the cluster is enough, and so it is until this
 * router and those that it has met are a majority, which may have acknowledged something. After that it takes a majority of the others,
 * or the leader that it follows. A router of another cluster is never believed.
 */
public final class RouterIdentityVerifier {
    private static final Logger LOGGER = LoggerFactory.getLogger(RouterIdentityVerifier.class);

    /** A second each. */
    private static final int FORGOTTEN_LOOKS = 10;

    private final ServerConfig config;
    private final DataDirectory data;
    private final RouterClient calls;
    private final Set<String> met = ConcurrentHashMap.newKeySet();
    private final IdentityRejectionQuorum votes = new IdentityRejectionQuorum();
    /** Where others listen that have a cluster without this router. */
    private final Set<String> strangeTo = ConcurrentHashMap.newKeySet();
    /** How many looks in a row found this router forgotten. */
    private final AtomicInteger forgotten = new AtomicInteger();
    /** What was logged about an address last: said once, not each second. */
    private final Map<String, String> told = new ConcurrentHashMap<>();

    public RouterIdentityVerifier(ServerConfig config, DataDirectory data, RouterClient calls) {
        this.config = config;
        this.data = data;
        this.calls = calls;
    }

    /**
     * For a router whose disk is empty: asks the others that its configuration names. Blocks for up to two seconds.
     *
     * @throws StartRefusedException if one of them knows better
     */
    public void requireWelcome() {
        List<CompletableFuture<IntroduceResponse>> answers = config.routers().stream()
                .filter(router -> !router.id().equals(config.routerId()))
                .map(router -> calls.introduce(router.client().toString(), self(config, data.owner())))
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
    public void meetOthers(Supplier<RouterStatus> status, Consumer<StartRefusedException> refused) {
        RouterStatus now = status.get();
        if (!isForgotten(now)) {
            forgotten.set(0);
        } else if (forgotten.incrementAndGet() >= FORGOTTEN_LOOKS) {
            refused.accept(
                    new StartRefusedException(
                            "the cluster has no router " + config.routerId() + " any more",
                            "to use its machine again: a new id and an empty data directory, --join, then: peerlink cluster add"));
            return;
        }
        Set<String> others = others(now);
        for (String address : others) {
            if (!hasMet(address, now)) {
                calls.introduce(address, self(config, data.owner())).whenComplete((response, unreachable) -> {
                    if (response != null) {
                        hear(address, response, now, others.size()).ifPresent(refused);
                    } else if (isNameUnknown(unreachable)) {
                        tellOnce(address, "this machine does not know that name");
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
        return calls.introduce(member.clientAddress(), self(config, data.owner()))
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
            throw new IllegalStateException(member.id() + " is of a version that does not tell the time");
        }
        return response.getClockMs();
    }

    /**
     * Whether this router was removed: by its own log it is or was a member, which one that waits to be added is not, even if it
     * has a part of the log.
     */
    private boolean isForgotten(RouterStatus now) {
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
    boolean hasMet(String address, RouterStatus now) {
        return met.contains(address)
                && !strangeTo.contains(address)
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
    Optional<StartRefusedException> hear(String address, IntroduceResponse response, RouterStatus now, int others) {
        if (!isOfThisCluster(response)) {
            votes.withdraw(address);
            return Optional.empty();
        }
        if (response.getHasEntries() && !response.getMember()) {
            strangeTo.add(address);
        } else {
            strangeTo.remove(address);
        }
        RouterIdentity other = response.getSelf();
        tellIfElsewhere(other);
        Optional<StartRefusedException> refusal = refusal(data.owner(), response);
        if (refusal.isPresent()) {
            boolean leader = now.leaderId().filter(other.getRouterId()::equals).isPresent()
                    && now.leaderAddress().filter(address::equals).isPresent();
            tellOnce(
                    address,
                    other.getRouterId() + " refuses this router: "
                            + refusal.get().getMessage());
            return votes.refused(address, refusal.get(), others, leader || !isAcquainted());
        }
        votes.withdraw(address);
        if (!data.meet(other.getRouterId(), other.getIncarnation())) {
            tellOnce(address, other.getRouterId() + " came back without its data and must not take part");
        } else if (response.getKnownIncarnation().equals(data.owner().incarnation())) {
            met.add(address);
        }
        return Optional.empty();
    }

    /** Where routers listen for each other, the file says: with a wrong port there, one of the two would lead in vain. */
    private void tellIfElsewhere(RouterIdentity other) {
        config.routers().stream()
                .filter(router -> router.id().equals(other.getRouterId())
                        && !other.getRaftAddress().isEmpty())
                .filter(router -> router.raft().port()
                        != HostPort.of(other.getRaftAddress()).port())
                .forEach(router -> tellOnce(
                        other.getRaftAddress(),
                        "here " + other.getRouterId() + " listens for routers, not at " + router.raft()
                                + " as this router's file says"));
    }

    /**
     * Whether most others said that the cluster has no such router when they were asked last. That is also so while it waits to be
     * added, so it ends none by itself.
     */
    public boolean isUnknownToOthers() {
        return IdentityRejectionQuorum.isMajority(
                strangeTo.size(), config.routers().size() - 1);
    }

    /** Whether this router and those that it met, now or in an earlier run, are a majority. */
    private boolean isAcquainted() {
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
            tellOnce(
                    other.getClientAddress(),
                    other.getRouterId() + " belongs to cluster " + other.getClusterId() + ", this router to "
                            + config.clusterId()
                            + "; it is not listened to: correct cluster-id or the list of routers");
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

    private void tellOnce(String address, String what) {
        if (!what.equals(told.put(address, what))) {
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
                            + " with other data than lies here; without them it must not vote",
                    "give it a new id in its file, start it with --join, then: peerlink cluster replace "
                            + owner.routerId() + " NEW_ID --client HOST:PORT --raft HOST:PORT"));
        }
        boolean otherJoined = new Owner("", "", "", other.getOrigin()).joined();
        if (!owner.joined() && !otherJoined && !other.getOrigin().equals(owner.origin())) {
            return Optional.of(new StartRefusedException(
                    other.getRouterId() + " began with " + other.getOrigin() + ", this router with " + owner.origin(),
                    "restore all from the same backup, or one and let the others join it"));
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
