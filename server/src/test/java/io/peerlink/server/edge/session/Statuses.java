package io.peerlink.server.edge.session;

import io.peerlink.relay.v1.LinkStatus;

/** The link statuses of routers that accept sessions. */
public final class Statuses {
    private Statuses() {}

    public static LinkStatus voter(int sessions) {
        return LinkStatus.newBuilder()
                .setAcceptsSessions(true)
                .setFreeSlots(1_000_000)
                .setSessions(sessions)
                .build();
    }

    static LinkStatus leaderPreferringListeners() {
        return voter(0).toBuilder().setPrefersListeners(true).setLeadingTerm(1).build();
    }

    static LinkStatus listener(String address, int sessions) {
        return voter(sessions).toBuilder().setListenerAddress(address).build();
    }

    /** Returns the status with a known number of free slots. */
    static LinkStatus withRoom(LinkStatus router, int slots) {
        return router.toBuilder()
                .setFreeSlots(slots)
                .setAcceptsSessions(slots > 0)
                .build();
    }
}
