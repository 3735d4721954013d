package io.peerlink.cli.bench.user;

import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens session streams. All calls and events run on the {@link UserLoop}, and no event is raised from within a call. */
interface Transport {
    /** Starts to connect to host:port. */
    Link open(String address, Events events);

    /** One session stream. */
    interface Link {
        /** Allowed after {@link Events#opened}. */
        void send(ClientFrame frame);

        /** Makes a query on the stream's connection. The callback gets the reason of a failure. */
        default void readHistory(String sessionToken, String conversation, Consumer<Optional<String>> done) {
            throw new UnsupportedOperationException("only gRPC carries queries beside a session");
        }

        /** Breaks the connection without notice to the router, if the transport can. {@link #close} must follow. */
        default void reset() {}

        void close();
    }

    /** Events can still arrive after the link has ended or was closed. */
    interface Events {
        void opened();

        void received(RouterFrame frame);

        void ended(String reason);
    }
}
