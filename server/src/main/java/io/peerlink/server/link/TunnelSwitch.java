package io.peerlink.server.link;

import io.peerlink.relay.v1.LinkHello;
import io.peerlink.relay.v1.LinkMessage;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses the listener of an accepted tunnel by its first message. */
final class TunnelSwitch implements Tunnel.Listener {
    private final Function<LinkHello, Tunnel.Listener> link;
    private final Supplier<Tunnel.Listener> other;
    private Tunnel.@Nullable Listener chosen;

    TunnelSwitch(Function<LinkHello, Tunnel.Listener> link, Supplier<Tunnel.Listener> other) {
        this.link = link;
        this.other = other;
    }

    @Override
    public void onMessage(byte[] message) {
        if (chosen == null) {
            LinkMessage first = IncomingLink.parse(message);
            if (first.hasHello()) {
                chosen = link.apply(first.getHello());
                return;
            }
        }
        listener().onMessage(message);
    }

    @Override
    public void onFinish() {
        listener().onFinish();
    }

    @Override
    public void onEnd(Tunnel.End end) {
        if (chosen != null) {
            chosen.onEnd(end);
        }
    }

    private Tunnel.Listener listener() {
        if (chosen == null) {
            chosen = other.get();
        }
        return chosen;
    }
}
