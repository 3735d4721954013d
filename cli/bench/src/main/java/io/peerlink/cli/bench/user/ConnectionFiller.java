package io.peerlink.cli.bench.user;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Puts a limited number of sessions on each connection. Call it only on the {@link UserLoop}. */
final class ConnectionFiller<C> {
    private final Function<String, C> connect;
    private final Consumer<C> close;
    private final int sessionsMax;

    /** The connection to each address that takes the next session. */
    private final Map<String, Shared> filling = new HashMap<>();

    ConnectionFiller(Function<String, C> connect, Consumer<C> close, int sessionsMax) {
        this.close = close;
        this.connect = connect;
        this.sessionsMax = sessionsMax;
    }

    Shared acquire(String address) {
        Shared shared = filling.computeIfAbsent(address, Shared::new);
        if (++shared.sessions == sessionsMax) {
            filling.remove(address);
        }
        return shared;
    }

    final class Shared {
        final C channel;
        private final String address;
        private int sessions;

        private Shared(String address) {
            this.address = address;
            this.channel = connect.apply(address);
        }

        /** The connection takes no further session, because it may have failed and would then back off. */
        void release() {
            filling.remove(address, this);
            if (--sessions == 0) {
                close.accept(channel);
            }
        }
    }
}
