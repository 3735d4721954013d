package io.peerlink.server.raft.election;

import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.server.raft.transport.RouterAddresses;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.EarlyElection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the loss of the leader faster than Ratis does.
 *
 * <p>A follower keeps an idle TCP connection to the leader's Raft port. If it breaks and the port refuses a new one, the leader's process
 * has ended. The followers then forget the leader and start elections in the order of their ids, so that they do not split the vote. Each
 * detection triggers at most {@value #ROUNDS} elections.
 *
 * <p>A paused or partitioned leader does not refuse connections. This class detects its silence after one election timeout, whereas Ratis
 * checks only after sleeping for a timeout, and so can take almost two. It runs on a dedicated thread, which blocks on the connection
 * until shortly before the leader's silence would be too long.
 */
// Ratis workaround: slow-detection
public final class LeaderWatch implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderWatch.class);
    private static final int POLL_MS = 50;
    /** The longest sleep, which bounds the interval of the {@link VoterConnectionKeepalive}. */
    private static final int SLEEP_MS_MAX = 1_000;

    private static final int CONNECT_LIMIT_MS = 1_000;
    /** An exiting process closes its connections and its listening port at slightly different times, so the watch retries. */
    private static final int REFUSAL_TRIES = 20;

    private static final int REFUSAL_PAUSE_MS = 5;
    /** The time allowed for one candidate: two rounds of voting, each with an fsync on a busy disk. */
    private static final int TURN_MS = 120;

    private static final int ROUNDS = 5;
    /** A longer gap between checks means that this process was paused, and the leader's messages may still be unread. */
    private static final long OWN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Supplier<RaftServer.Division> division;
    private final RouterAddresses addresses;
    private final VoterConnectionKeepalive keepalive;
    private final LeaderContactTracker leaderContact;
    private final Duration silenceMax;
    private final Runnable gone;
    private final Thread thread;
    /** The latest connection to a leader. */
    private volatile @Nullable Socket connection;

    private volatile boolean closed;

    /**
     * Starts watching.
     *
     * @param silenceMax the silence after which the leader counts as lost, which is the longest election timeout
     * @param gone runs on the watch's thread when the leader is lost
     */
    public LeaderWatch(
            Supplier<RaftServer.Division> division,
            RouterAddresses addresses,
            LeaderContactTracker leaderContact,
            Duration silenceMax,
            Runnable gone) {
        this.division = division;
        this.addresses = addresses;
        this.keepalive = new VoterConnectionKeepalive(division.get().getRaftServer(), System::nanoTime);
        this.leaderContact = leaderContact;
        this.silenceMax = silenceMax;
        this.gone = gone;
        this.thread = new Thread(this::run, "leader-watch");
        thread.setDaemon(true);
        thread.start();
    }

    /** The leader that this router follows, and its term. */
    private record Followed(RaftPeer leader, long term) {}

    /** Ends the watch's sleep. Call it when a leader becomes known, and when this router stops leading. Never blocks. */
    public void onLeadershipChange() {
        LockSupport.unpark(thread);
        Socket current = connection;
        if (current != null) {
            try {
                current.close();
            } catch (IOException e) {
                LOGGER.debug("failed to close the connection to the previous leader", e);
            }
        }
    }

    private void run() {
        long refusedTerm = -1;
        while (!closed) {
            try {
                Followed followed = followed();
                if (followed != null && followed.term != refusedTerm && isGone(followed)) {
                    // Act once per term. If the others still reach the leader, its port is blocked only for this
                    // router.
                    refusedTerm = followed.term;
                    replace(followed);
                } else {
                    if (followed == null) {
                        keepalive.probe(division.get(), null);
                    }
                    int sleepMs = division.get().getInfo().isLeader() ? SLEEP_MS_MAX : POLL_MS;
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(sleepMs));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (RuntimeException e) {
                // Keep the thread alive. In the meantime, Ratis' election timeout still detects a dead leader.
                LOGGER.warn("failed to check the leader", e);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private @Nullable Followed followed() {
        RaftServer.Division now = division.get();
        RaftPeerId id = now.getInfo().getLeaderId();
        if (!now.getInfo().isFollower() || id == null) {
            return null;
        }
        RaftPeer leader = now.getRaftConf().getPeer(id);
        return leader == null ? null : new Followed(leader, now.getInfo().getCurrentTerm());
    }

    private boolean isCurrent(Followed followed) {
        Followed now = followed();
        return now != null && now.term == followed.term && now.leader.getId().equals(followed.leader.getId());
    }

    /** Returns true once the leader's port refuses connections. Returns false if the leader changes or the retries run out. */
    private boolean isGone(Followed followed) throws InterruptedException {
        for (int tries = 0; tries < REFUSAL_TRIES && isCurrent(followed); tries++) {
            try (Socket socket = new Socket()) {
                socket.connect(address(followed.leader), CONNECT_LIMIT_MS);
                connection = socket;
                long begin = System.nanoTime();
                holdWhileCurrent(socket, followed);
                if (System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(1)) {
                    tries = 0;
                }
            } catch (ConnectException e) {
                return isCurrent(followed);
            } catch (IOException e) {
                LOGGER.debug("connection to the leader broke", e);
            }
            Thread.sleep(REFUSAL_PAUSE_MS);
        }
        return false;
    }

    /** Blocks until the connection ends or the leader changes. */
    private void holdWhileCurrent(Socket socket, Followed followed) throws IOException {
        byte[] ignored = new byte[256];
        long followedNanos = System.nanoTime();
        long checkedNanos = followedNanos;
        while (!closed && isCurrent(followed)) {
            keepalive.probe(division.get(), followed.leader.getId());
            long now = System.nanoTime();
            long contactNanos = leaderContact.lastContactNanos();
            long silentNanos = now - (contactNanos - followedNanos > 0 ? contactNanos : followedNanos);
            if (now - checkedNanos < OWN_PAUSE_NANOS) {
                campaignIfSilent(followed, silentNanos);
            }
            checkedNanos = now;
            socket.setSoTimeout(sleepMs(silenceMax.minusNanos(silentNanos)));
            try {
                if (socket.getInputStream().read(ignored) < 0) {
                    return;
                }
            } catch (SocketTimeoutException e) {
                // No data is expected. The timeout only triggers the next check of the leader.
            }
        }
    }

    /** Sleeps until two polls before the deadline. A pause of this process would go unnoticed during a long sleep, but not between polls. */
    private static int sleepMs(Duration untilDeadline) {
        return Math.clamp(untilDeadline.toMillis() - 2 * POLL_MS, POLL_MS, SLEEP_MS_MAX);
    }

    private void campaignIfSilent(Followed followed, long silentNanos) {
        int turn = turn(successors(followed));
        if (turn < 0) {
            // This router is not a voter.
            return;
        }
        Duration timeout = silenceMax.plusMillis((long) TURN_MS * turn);
        RaftPeerId leader = followed.leader.getId();
        if (silentNanos > timeout.toNanos() && EarlyElection.campaign(division.get(), leader, followed.term)) {
            gone.run();
            LOGGER.warn(
                    "leader {} of term {} has been silent for over {} ms; starting an election",
                    leader,
                    followed.term,
                    timeout.toMillis());
        }
    }

    /** Returns the voters other than the leader, in the order in which they start elections. */
    private List<RaftPeerId> successors(Followed followed) {
        return division.get().getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(followed.leader.getId()))
                .sorted(Comparator.comparing(RaftPeerId::toString))
                .toList();
    }

    private int turn(List<RaftPeerId> successors) {
        return successors.indexOf(division.get().getId());
    }

    private void replace(Followed followed) throws InterruptedException {
        RaftPeerId leader = followed.leader.getId();
        gone.run();
        LOGGER.warn("leader {} of term {} is gone: its port is closed", leader, followed.term);
        List<RaftPeerId> voters = successors(followed);
        int turn = turn(voters);
        long lastTerm = followed.term;
        for (int i = 0; i < ROUNDS * voters.size() && !closed; i++) {
            // Late entries from the dead leader make Ratis record it as the leader again.
            EarlyElection.forget(division.get(), leader, followed.term);
            long term = division.get().getInfo().getCurrentTerm();
            // If the term just changed, a candidate received a vote, so give it one turn to announce itself. A split
            // vote leaves such a
            // term without a leader.
            if (i % voters.size() == turn && term == lastTerm && EarlyElection.campaign(division.get(), null, term)) {
                LOGGER.info("starting an early election");
            }
            lastTerm = term;
            Thread.sleep(TURN_MS);
            if (hasSuccessor(followed)) {
                return;
            }
        }
    }

    private boolean hasSuccessor(Followed gone) {
        DivisionInfo now = division.get().getInfo();
        return now.getCurrentTerm() != gone.term && now.getLeaderId() != null;
    }

    private InetSocketAddress address(RaftPeer peer) {
        HostPort address = HostPort.of(addresses.raft(peer));
        return new InetSocketAddress(address.host(), address.port());
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        onLeadershipChange();
    }
}
