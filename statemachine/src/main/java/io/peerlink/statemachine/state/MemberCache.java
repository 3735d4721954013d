package io.peerlink.statemachine.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the member names of recently used groups, so that fan-out reads no rows, and the membership counts of peers that joined a group
 * recently. The cache outlives entries, and membership changes update it. It is never iterated, so its contents cannot influence the state.
 * Apply thread only.
 */
public final class MemberCache {
    private static final int NAMES_MAX = 100_000;

    private final Map<String, List<String>> members = new LinkedHashMap<>();
    private final Map<String, Integer> memberships = new LinkedHashMap<>();
    private int names;

    @Nullable List<String> get(String group) {
        return members.get(group);
    }

    void put(String group, List<String> peers) {
        drop(group);
        if (names + weight(peers) > NAMES_MAX) {
            members.clear();
            names = 0;
        }
        members.put(group, peers);
        names += weight(peers);
    }

    /** Counts the group's own name, because a managed group can be empty. */
    private static int weight(List<String> peers) {
        return 1 + peers.size();
    }

    /** Returns the peer's number of memberships, or null if it is not cached. */
    @Nullable Integer memberships(String peer) {
        return memberships.get(peer);
    }

    void counted(String peer, int groups) {
        if (memberships.size() >= NAMES_MAX) {
            memberships.clear();
        }
        memberships.put(peer, groups);
    }

    /** Adjusts the peer's cached membership count by 1 for a join or -1 for a leave. */
    void changed(String peer, int by) {
        memberships.computeIfPresent(peer, (_, groups) -> groups + by);
    }

    /** Updates the group's cached member list, which avoids rereading it after every join or leave. */
    void changed(String group, String peer, boolean joined) {
        List<String> known = members.get(group);
        if (known == null) {
            return;
        }
        List<String> now = new ArrayList<>(known);
        int at = Collections.binarySearch(now, peer);
        if (joined && at < 0) {
            now.add(-at - 1, peer);
        } else if (!joined && at >= 0) {
            now.remove(at);
        }
        put(group, List.copyOf(now));
    }

    void drop(String group) {
        List<String> dropped = members.remove(group);
        if (dropped != null) {
            names -= weight(dropped);
        }
    }
}
