package io.peerlink.cli.bench.user;

import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;

/** Opens session streams. All calls and events run on the {@link UserLoop}, and no event is raised from within a call. */
interface Transport {
    /** Starts to connect to host:port. */
    Link open(String address, Events events);

    /** One session stream. */
    interface Link {
        /** Allowed after {@link Events#opened}. */
        void send(ClientFrame frame);

        void close();
    }

    /** Events can still arrive after the link has ended or was closed. */
    interface Events {
        void opened();

        void received(RouterFrame frame);

        void ended(String reason);
    }
}
