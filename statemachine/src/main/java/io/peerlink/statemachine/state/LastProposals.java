package io.peerlink.statemachine.state;

import io.peerlink.state.v1.LastProposal;
import java.util.ArrayList;
import java.util.List;

/**
 * The id of each router's last applied proposal. The ids are stored in the row with the applied position, so they cost no additional row.
 * Only the apply thread may change them. Any thread may read them.
 */
public final class LastProposals {
    /** Far more than a cluster has, so only routers that left long ago are forgotten. */
    private static final int ROUTERS_MAX = 32;

    private volatile List<LastProposal> records = List.of();

    public void restore(List<LastProposal> stored) {
        records = stored;
    }

    /** Returns 0 if no proposal of the router has been applied. */
    public long of(String router) {
        for (LastProposal last : records) {
            if (last.getRouter().equals(router)) {
                return last.getId();
            }
        }
        return 0;
    }

    public void set(String router, long id) {
        List<LastProposal> next = new ArrayList<>(records);
        next.removeIf(last -> last.getRouter().equals(router));
        if (next.size() == ROUTERS_MAX) {
            next.remove(0);
        }
        next.add(LastProposal.newBuilder().setRouter(router).setId(id).build());
        records = next;
    }

    List<LastProposal> records() {
        return records;
    }
}
