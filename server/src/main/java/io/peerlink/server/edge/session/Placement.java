package io.peerlink.server.edge.session;

import io.peerlink.protocol.v1.Hello;
import io.peerlink.relay.v1.LinkStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Steers the clients that greet several routers and attach to the first that challenges them. A router that is not preferred delays its
 * challenge. A small cluster prefers the leader, which saves its clients a round trip. A large one prefers routers with few sessions.
 * A voter with {@code prefer-listeners} redirects sessions while a listener has room for them. Thread-safe.
 */
public final class Placement {
    /** It exceeds the 250 ms for which the Java SDK tries only some of its addresses. */
    public static final long DELAY_MS = 300;

    private static final int CROWD_SESSIONS = 256;
    private static final double SHARE_MAX = 1.1;

    private volatile boolean crowded;
    private volatile boolean overloaded;
    private volatile boolean alone = true;

    private volatile boolean full;
    private volatile boolean othersAccept;
    private volatile boolean leaderDeclines;
    private volatile long roomElsewhere;
    private volatile long listenerShare;
    private volatile List<String> redirectTargets = List.of();
    private final AtomicInteger redirects = new AtomicInteger();

    public void update(LinkStatus own, List<LinkStatus> others) {
        List<LinkStatus> accepting =
                others.stream().filter(LinkStatus::getAcceptsSessions).toList();
        List<String> listeners = Stream.concat(Stream.of(own), others.stream())
                .filter(router -> roomOf(router) > 0)
                .map(LinkStatus::getListenerAddress)
                .filter(address -> !address.isEmpty())
                .sorted()
                .toList();
        Predicate<LinkStatus> redirecting = router -> router.getPrefersListeners() && !listeners.isEmpty();
        List<LinkStatus> sharing =
                accepting.stream().filter(redirecting.negate()).toList();
        long total = own.getSessions()
                + sharing.stream().mapToLong(LinkStatus::getSessions).sum();
        alone = others.stream().noneMatch(LinkStatus::hasFreeSlots);
        othersAccept = !accepting.isEmpty();
        full = own.hasFreeSlots() && own.getFreeSlots() == 0;
        crowded = total >= CROWD_SESSIONS;
        overloaded = crowded && own.getSessions() > SHARE_MAX * total / (sharing.size() + 1);
        leaderDeclines = others.stream()
                .filter(router -> router.getLeadingTerm() > 0)
                .anyMatch(leader -> redirecting.test(leader) || !leader.getAcceptsSessions());
        redirectTargets = redirecting.test(own) ? listeners : List.of();
        // A voter that prefers listeners would return a listener's sessions at once.
        roomElsewhere = roomOf(sharing, router -> !(isListener(own) && router.getPrefersListeners()));
        long otherMovers = others.stream()
                .filter(router -> redirecting.test(router) && router.getSessions() > 0)
                .count();
        listenerShare = roomOf(others, Placement::isListener) / (otherMovers + 1);
    }

    private static boolean isListener(LinkStatus router) {
        return !router.getListenerAddress().isEmpty();
    }

    private static long roomOf(List<LinkStatus> routers, Predicate<LinkStatus> counted) {
        return routers.stream().filter(counted).mapToLong(Placement::roomOf).sum();
    }

    /** A router whose disk is low would refuse the messages of its sessions. */
    private static long roomOf(LinkStatus router) {
        if (!router.getAcceptsSessions() || router.getDiskLow()) {
            return 0;
        }
        return router.getFreeSlots();
    }

    /** Returns true if another router is known to have a free slot. */
    boolean othersAccept() {
        return othersAccept;
    }

    /** Returns how many sessions the other routers can take and keep. */
    long roomElsewhere() {
        return roomElsewhere;
    }

    /** Returns how many of the listeners' free slots this voter may fill. The voters that have sessions get equal shares. */
    long listenerShare() {
        return listenerShare;
    }

    /** Returns true if this router leaves all sessions to the listeners. */
    boolean redirects() {
        return !redirectTargets.isEmpty();
    }

    /** Returns the client address of each listener in turn, or empty if this router takes sessions itself. */
    Optional<String> nextListener() {
        List<String> targets = redirectTargets;
        return targets.isEmpty()
                ? Optional.empty()
                : Optional.of(targets.get(Math.floorMod(redirects.getAndIncrement(), targets.size())));
    }

    /** Returns true if sessions should spread over all routers. */
    boolean isCrowded() {
        return crowded;
    }

    /** Returns true if no other router is known to serve clients and to keep running. */
    public boolean isAlone() {
        return alone;
    }

    boolean delays(Hello hello, boolean leading, String ownAddress) {
        if (alone || hello.getRelayAtOnce()) {
            return false;
        }
        // A client that lost another router is waiting with its messages.
        boolean displaced =
                !hello.getLostLeader().isEmpty() && !hello.getLostLeader().equals(ownAddress);
        return full || (!displaced && (crowded ? overloaded : !leading && !leaderDeclines));
    }
}
