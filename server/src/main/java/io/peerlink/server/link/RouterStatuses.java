package io.peerlink.server.link;

import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.relay.v1.LinkStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The latest status of this router and of each router that has a link to it. Any thread may read it. */
public final class RouterStatuses implements LinkHandler {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A leader that is ready for proposals and reads. */
    public record Leader(String id, long term) {}

    private final String self;
    private final RouterLinks links;
    private final Consumer<String> hasClients;
    private final Runnable onLeaderChanged;
    private final Map<String, LinkStatus> statuses = new ConcurrentHashMap<>();
    private volatile Optional<Leader> leader = Optional.empty();
    private long publishedNanos;

    /** @param hasClients gets the id of a router each time it reports clients */
    public RouterStatuses(String self, RouterLinks links, Consumer<String> hasClients, Runnable onLeaderChanged) {
        this.self = self;
        this.links = links;
        this.hasClients = hasClients;
        this.onLeaderChanged = onLeaderChanged;
        this.publishedNanos = links.thread().nanoTime();
    }

    /** Returns the router that reports leadership in the highest term. It may have been deposed since. */
    public Optional<Leader> leader() {
        return leader;
    }

    /** Returns the default instance for a router without a link. */
    public LinkStatus of(String router) {
        return statuses.getOrDefault(router, LinkStatus.getDefaultInstance());
    }

    public List<LinkStatus> others() {
        return statuses.entrySet().stream()
                .filter(status -> !status.getKey().equals(self))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns true if another router leads, and this one has links in both directions with it. */
    public boolean reachesOtherLeader() {
        return leader.filter(known -> links.isOpen(known.id())).isPresent();
    }

    /** Returns true if this router and those that it hears could elect a leader. */
    public boolean hearsMajority() {
        List<Member> voters =
                links.members().stream().filter(member -> !member.listener()).toList();
        return 2
                        * voters.stream()
                                .filter(voter -> statuses.containsKey(voter.id()))
                                .count()
                > voters.size();
    }

    /** Sends this router's status if it is due. Link thread only. */
    public void publish(LinkStatus own) {
        long now = links.thread().nanoTime();
        if (now - publishedNanos >= PERIOD_NANOS || !withoutCounts(of(self)).equals(withoutCounts(own))) {
            publishedNanos = now;
            links.broadcast(LinkMessage.newBuilder().setStatus(own));
            update(self, own);
        }
    }

    private static LinkStatus withoutCounts(LinkStatus status) {
        LinkStatus.Builder flags = status.toBuilder().clearSessions();
        return (status.hasFreeSlots() ? flags.setFreeSlots(0) : flags).build();
    }

    @Override
    public void onOpened(String router) {
        links.send(router, LinkMessage.newBuilder().setStatus(of(self)));
    }

    @Override
    public void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {
        if (message.hasStatus()) {
            update(router, message.getStatus());
        }
    }

    @Override
    public void onLost(String router) {
        statuses.remove(router);
        findLeader();
    }

    private void update(String router, LinkStatus status) {
        statuses.put(router, status);
        if (status.getHasClients()) {
            hasClients.accept(router);
        }
        findLeader();
    }

    private void findLeader() {
        Optional<Leader> found = statuses.entrySet().stream()
                .map(status -> new Leader(status.getKey(), status.getValue().getLeadingTerm()))
                .filter(router -> router.term() > 0)
                .max(Comparator.comparingLong(Leader::term));
        if (!found.equals(leader)) {
            leader = found;
            onLeaderChanged.run();
        }
    }
}
