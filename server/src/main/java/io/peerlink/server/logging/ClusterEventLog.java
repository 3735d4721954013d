package io.peerlink.server.logging;

import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Member;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each change of the leader, of the members and of their reachability once. Run it every {@link #PERIOD_MS} on one thread. */
public final class ClusterEventLog implements Runnable {
    public static final long PERIOD_MS = 1_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterEventLog.class);

    /** An ordinary election or start takes fewer polls. */
    private static final int LEADERLESS_POLLS = 10;

    private final String routerId;
    private final Supplier<RouterStatus> status;
    private final Supplier<List<String>> unreachable;
    private List<Member> members = List.of();
    private List<String> silent = List.of();
    private List<String> suspected = List.of();
    private long leaderTerm = -1;
    private long leaderlessPolls;
    private boolean waitsToJoin;

    /** @param unreachable supplies the members that do not respond to this router while it leads */
    public ClusterEventLog(String routerId, Supplier<RouterStatus> status, Supplier<List<String>> unreachable) {
        this.routerId = routerId;
        this.status = status;
        this.unreachable = unreachable;
    }

    @Override
    public void run() {
        RouterStatus now = status.get();
        if (now.members().isEmpty()) {
            if (!waitsToJoin) {
                LOGGER.warn(
                        "this router is not a member yet; if it has lost its data, run \"peerlink cluster replace {}\", and otherwise \"peerlink cluster add\"",
                        routerId);
            }
            waitsToJoin = true;
            return;
        }
        if (!now.members().equals(members)) {
            members = now.members();
            LOGGER.info(
                    "the members are {}",
                    members.stream()
                            .map(member -> member.raftId() + (member.listener() ? " (listener)" : ""))
                            .collect(Collectors.joining(", ")));
        }
        logLeader(now);
        logReachability(now);
    }

    private void logLeader(RouterStatus now) {
        if (now.leaderId().isEmpty()) {
            if (++leaderlessPolls == LEADERLESS_POLLS) {
                leaderTerm = -1;
                LOGGER.warn(
                        "no leader for {} s; check that a majority of the voters run and can reach each other",
                        LEADERLESS_POLLS * PERIOD_MS / 1_000);
            }
            return;
        }
        leaderlessPolls = 0;
        // LeaderDuties logs this router's own leadership.
        if (now.term() != leaderTerm && !now.leaderId().get().equals(routerId)) {
            LOGGER.info("{} is the leader in term {}", now.leaderId().get(), now.term());
        }
        leaderTerm = now.term();
    }

    private void logReachability(RouterStatus now) {
        List<String> before = silent;
        // A new leader has not heard from anyone yet, so a member must be silent in two polls.
        List<String> unanswered = unreachable.get();
        silent = unanswered.stream().filter(suspected::contains).toList();
        suspected = unanswered;
        silent.stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> LOGGER.warn("{} does not respond to the leader", id));
        if (now.role() == RouterStatus.Role.LEADER) {
            members.stream()
                    .map(Member::id)
                    .filter(id -> before.contains(id) && !silent.contains(id))
                    .forEach(id -> LOGGER.info("{} responds again", id));
        }
    }
}
