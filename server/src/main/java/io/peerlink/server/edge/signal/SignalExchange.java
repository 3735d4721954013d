package io.peerlink.server.edge.signal;

import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.PresenceState;
import io.peerlink.protocol.v1.Typing;
import io.peerlink.relay.v1.ForwardedTyping;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.relay.v1.PresenceChanges;
import io.peerlink.server.link.LinkHandler;
import io.peerlink.server.link.RouterLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Exchanges presence and typing with the other routers. A new link carries this router's online peers and all last-seen times, and then its changes.
 * Typing goes to the routers on which a recipient is online. On a busy link, presence waits and typing is dropped.
 */
public final class SignalExchange implements LinkHandler {
    private static final int PEERS_PER_MESSAGE = 1_000;

    /** Further changes wait for the next periodic {@link #flush}, so that a crowd of attaches shares a few messages. */
    private static final int PROMPT_CHANGES_MAX = 4;

    private final Signals signals;
    private final ClusterPresence presence;
    private final RouterLinks links;
    private final LongSupplier clockMs;
    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger changes = new AtomicInteger();
    /** By router: the peers whose presence it has not been sent. Link thread only. */
    private final Map<String, Set<String>> unsent = new HashMap<>();
    /** By router: the peers that are online there. Only the link thread changes it. */
    private final Map<String, Set<String>> online = new ConcurrentHashMap<>();

    public SignalExchange(Signals signals, RouterLinks links, LongSupplier clockMs) {
        this.signals = signals;
        this.presence = signals.presenceTables();
        this.links = links;
        this.clockMs = clockMs;
        links.add(this);
        signals.shareThrough(this);
    }

    /** Any thread may call this. */
    void presenceChanged(String peer) {
        if (changed.add(peer) && changes.incrementAndGet() <= PROMPT_CHANGES_MAX) {
            links.thread().execute(this::sendPresence);
        }
    }

    /** Sends the pending changes. Call it several times per second on the link thread. */
    public void flush() {
        changes.set(0);
        sendPresence();
    }

    private void sendPresence() {
        unsent.keySet().removeIf(router -> !links.isOpen(router));
        for (String peer : List.copyOf(changed)) {
            changed.remove(peer);
            unsent.values().forEach(peers -> peers.add(peer));
        }
        unsent.forEach((router, peers) -> {
            while (!peers.isEmpty() && links.hasRoom(router)) {
                List<String> portion = peers.stream().limit(PEERS_PER_MESSAGE).toList();
                if (links.send(router, LinkMessage.newBuilder().setPresence(describe(portion)))) {
                    portion.forEach(peers::remove);
                }
            }
        });
    }

    private PresenceChanges.Builder describe(List<String> peers) {
        PresenceChanges.Builder message = PresenceChanges.newBuilder();
        for (String peer : peers) {
            Presence now = presence.local.of(peer);
            if (now.getState() == PresenceState.PRESENCE_ONLINE) {
                message.addOnline(peer);
            } else {
                message.putOffline(
                        peer,
                        Math.max(now.getLastSeenMs(), presence.remote.of(peer).getLastSeenMs()));
            }
        }
        return message;
    }

    /** Any thread may call this. */
    void typing(Typing typing, List<String> recipients, Predicate<String> maySee) {
        online.forEach((router, peers) -> {
            List<String> there =
                    recipients.stream().filter(peers::contains).filter(maySee).toList();
            if (!there.isEmpty() && links.hasRoom(router)) {
                links.send(
                        router,
                        LinkMessage.newBuilder()
                                .setTyping(ForwardedTyping.newBuilder()
                                        .setConversation(typing.getConversation())
                                        .setPeer(typing.getPeer())
                                        .setStopped(typing.getStopped())
                                        .addAllRecipients(there)));
            }
        });
    }

    @Override
    public void onOpened(String router) {
        Set<String> peers = presence.local.peers();
        // A restarted router has lost its own last-seen times.
        peers.addAll(presence.remote.peers());
        unsent.put(router, peers);
        sendPresence();
    }

    @Override
    public void onMessage(String router, LinkMessage message, Consumer<LinkMessage.Builder> respond) {
        if (message.hasPresence()) {
            update(online.computeIfAbsent(router, _ -> ConcurrentHashMap.newKeySet()), message.getPresence());
        } else if (message.hasTyping()) {
            ForwardedTyping typing = message.getTyping();
            signals.offerTyping(
                    Typing.newBuilder()
                            .setConversation(typing.getConversation())
                            .setPeer(typing.getPeer())
                            .setStopped(typing.getStopped())
                            .build(),
                    typing.getRecipientsList(),
                    _ -> true);
        }
    }

    private void update(Set<String> there, PresenceChanges reported) {
        for (String peer : reported.getOnlineList()) {
            if (there.add(peer) && presence.remote.connect(peer)) {
                signals.presenceChanged(peer);
            }
        }
        reported.getOfflineMap().forEach((peer, seenMs) -> {
            if (seenMs != 0) {
                presence.remote.seen(peer, seenMs);
            }
            if (there.remove(peer)) {
                presence.remote.release(peer);
            }
            signals.presenceChanged(peer);
        });
    }

    /** The router's peers get the usual grace period, in which they can attach elsewhere. */
    @Override
    public void onLost(String router) {
        Set<String> peers = online.remove(router);
        if (peers != null) {
            long nowMs = clockMs.getAsLong();
            peers.forEach(peer -> presence.remote.disconnect(peer, nowMs));
        }
    }
}
