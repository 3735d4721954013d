package io.peerlink.server.link;

import io.peerlink.relay.v1.LinkHello;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.RaftIds;
import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a link open to every other router, so that the link to a new leader exists before its election.
 *
 * <p>A link delivers messages in order, but may lose any of them. Each router sends on the link that it opened. Any thread may send, and
 * no method blocks.
 */
public final class RouterLinks {
    private static final Logger LOGGER = LoggerFactory.getLogger(RouterLinks.class);
    private static final long REDIAL_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long BUSY_BYTES = 4L * IncomingLink.ACKNOWLEDGE_BYTES;

    private final String self;
    private final LinkHello identity;
    private final Supplier<OptionalLong> epoch;
    private final long silenceNanos;
    private final Supplier<List<Member>> members;
    private final Tunnel.Dialer dialer;
    private final LinkThread thread;
    private final List<LinkHandler> handlers = new CopyOnWriteArrayList<>();
    private final Map<String, OutgoingLink> outgoing = new ConcurrentHashMap<>();
    private final Map<String, IncomingLink> incoming = new HashMap<>();

    /** @param epoch supplies the epoch of this router's state; the router opens and accepts no link while it is empty */
    public RouterLinks(
            ServerConfig config,
            String raftId,
            Supplier<OptionalLong> epoch,
            Supplier<List<Member>> members,
            Tunnel.Dialer dialer,
            LinkThread thread) {
        this.self = config.routerId();
        this.epoch = epoch;
        this.identity = LinkHello.newBuilder()
                .setClusterId(config.clusterId())
                .setRaftId(raftId)
                .build();
        this.silenceNanos = config.raft().staleAfter().toNanos();
        this.members = members;
        this.dialer = dialer;
        this.thread = thread;
    }

    public LinkThread thread() {
        return thread;
    }

    public void add(LinkHandler handler) {
        handlers.add(handler);
    }

    /** Returns false if the message was dropped, because the link is down or full. */
    public boolean send(String router, LinkMessage.Builder message) {
        OutgoingLink link = outgoing.get(router);
        return link != null && link.send(message);
    }

    /** Returns the response, which has no kind if the router refused or the link failed. It may complete on a network thread. */
    public CompletableFuture<LinkMessage> request(String router, LinkMessage.Builder message) {
        OutgoingLink link = outgoing.get(router);
        return link == null
                ? CompletableFuture.completedFuture(LinkMessage.getDefaultInstance())
                : link.request(message);
    }

    public boolean isOtherMember(String router) {
        return others().stream().anyMatch(member -> member.id().equals(router));
    }

    List<Member> members() {
        return members.get();
    }

    public boolean isOpen(String router) {
        OutgoingLink link = outgoing.get(router);
        return link != null && link.isOpen();
    }

    /** Returns true if the link is open and has little backlog. Traffic that can wait checks this, so that it does not delay proposals. */
    public boolean hasRoom(String router) {
        OutgoingLink link = outgoing.get(router);
        return link != null && link.isOpen() && link.backlogBytes() < BUSY_BYTES;
    }

    void broadcast(LinkMessage.Builder message) {
        outgoing.values().forEach(link -> link.send(message));
    }

    /** Returns the listener for a new tunnel. {@code other} accepts the tunnels that are not links. */
    public Tunnel.Listener accept(Tunnel tunnel, Function<Tunnel, Tunnel.Listener> other) {
        return new TunnelSwitch(
                first -> {
                    IncomingLink link = new IncomingLink(RaftIds.routerId(first.getRaftId()), tunnel, thread, handlers);
                    thread.execute(() -> admit(link, first));
                    return link;
                },
                () -> other.apply(tunnel));
    }

    private void admit(IncomingLink link, LinkHello first) {
        LinkHello hello = hello().orElse(null);
        // A router of another history would take this router's commit index as proof that its own state is current.
        if (hello == null
                || first.getEpoch() != hello.getEpoch()
                || !first.getClusterId().equals(hello.getClusterId())
                || others().stream().noneMatch(member -> member.raftId().equals(first.getRaftId()))) {
            link.close();
            return;
        }
        IncomingLink replaced = incoming.put(link.router(), link);
        if (replaced != null) {
            replaced.close();
        }
        link.accept(hello);
    }

    private Optional<LinkHello> hello() {
        return epoch.get().stream()
                .mapToObj(known -> identity.toBuilder().setEpoch(known).build())
                .findAny();
    }

    private List<Member> others() {
        return members.get().stream()
                .filter(member -> !member.id().equals(self))
                .toList();
    }

    /** Closes silent links and those of former members, and opens the missing ones. Call it periodically on the link thread. */
    public void maintain() {
        List<Member> others = others();
        for (IncomingLink link : List.copyOf(incoming.values())) {
            if (link.silentNanos() > silenceNanos
                    || others.stream().noneMatch(member -> member.id().equals(link.router()))) {
                incoming.remove(link.router());
                link.close();
            }
        }
        for (OutgoingLink link : outgoing.values()) {
            if (link.silentNanos() > (link.hasEnded() ? REDIAL_NANOS : silenceNanos)
                    || !others.contains(link.router())) {
                drop(link);
            }
        }
        others.stream()
                .filter(member -> !outgoing.containsKey(member.id()))
                .forEach(member -> hello().ifPresent(hello -> dial(member, hello)));
    }

    private void drop(OutgoingLink link) {
        outgoing.remove(link.router().id());
        if (link.isOpen()) {
            LOGGER.info(
                    "closing the link to {}, which is silent or has left the cluster",
                    link.router().id());
        }
        if (!link.hasEnded()) {
            link.close();
            // After a partition, TCP may wait for many seconds before it retransmits.
            dialer.reconnect(link.router());
        }
    }

    private void dial(Member router, LinkHello hello) {
        OutgoingLink link =
                new OutgoingLink(router, thread, () -> handlers.forEach(handler -> handler.onOpened(router.id())));
        link.dial(dialer, hello);
        outgoing.put(router.id(), link);
    }
}
