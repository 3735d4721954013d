package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.ServerConfig.Limits;
import io.peerlink.server.edge.auth.AttachProof;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Effect;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The sessions attached to this router. {@code limits.sessions} bounds their total, and {@code limits.sessions-per-peer} the number per
 * peer. Thread-safe. This object's lock makes the check of a limit and the addition one step.
 */
public final class SessionRegistry {
    private static final int TOKEN_LENGTH_MAX = 128;

    private final String routerId;
    private final int sessionsMax;
    private final int perPeerMax;
    private final RandomGenerator random;
    private final AgentLog agents = new AgentLog();
    private final CredentialHolders holders = new CredentialHolders();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong revocations = new AtomicLong();
    private final ConcurrentHashMap<String, PeerStream> byToken = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SessionKey, PeerStream> byKey = new ConcurrentHashMap<>();
    /** Long polls that are waiting. They count as sessions and end for the same reasons. */
    private final Map<CredentialHolders.Holder, CompletableFuture<?>> polls = new ConcurrentHashMap<>();
    /** The number of sessions and polls per peer. */
    private final ConcurrentHashMap<String, Integer> byPeer = new ConcurrentHashMap<>();

    /** The slots that attaches in progress hold. */
    private int reserved;

    /**
     * A session's identity in the state machine. It implements equals and hashCode by hand, because the generated methods bootstrap classes
     * on first use, which would delay clients after a failover.
     */
    public record SessionKey(String peer, long incarnation) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof SessionKey key && incarnation == key.incarnation && peer.equals(key.peer);
        }

        @Override
        public int hashCode() {
            return 31 * peer.hashCode() + Long.hashCode(incarnation);
        }
    }

    /** @param random generates session tokens; must be thread-safe and cryptographically secure */
    public SessionRegistry(String routerId, Limits limits, RandomGenerator random) {
        this.routerId = routerId;
        this.sessionsMax = limits.sessions();
        this.perPeerMax = limits.sessionsPerPeer();
        this.random = random;
    }

    AgentLog agents() {
        return agents;
    }

    CredentialHolders holders() {
        return holders;
    }

    /** Returns how many more sessions and polls this router can take. */
    public synchronized int freeSlots() {
        return Math.max(0, sessionsMax - reserved - clients());
    }

    /** Returns true if a slot is free, or if the attach would replace a session on this router. */
    boolean hasRoom(SessionKey resumed) {
        return freeSlots() > 0 || byKey.containsKey(resumed);
    }

    /** Holds a slot for an attach, if it {@link #hasRoom}. {@link #unreserve} must follow once the session is added or has failed. */
    synchronized boolean reserve(SessionKey resumed) {
        boolean room = hasRoom(resumed);
        reserved += room ? 1 : 0;
        return room;
    }

    synchronized void unreserve() {
        reserved--;
    }

    /** Returns true if the peer is below its session limit. */
    boolean hasRoomFor(String peer) {
        return byPeer.getOrDefault(peer, 0) < perPeerMax;
    }

    /** Returns the next number in the order in which this router challenges streams. */
    long nextTurn() {
        return turns.incrementAndGet();
    }

    /**
     * Adds a session. If two streams have the same incarnation, this ends the one that was challenged first, regardless of which attached
     * first. That stream is probably dead, but an Attach from a connection that the client abandoned can still arrive late.
     *
     * @return the token for the session's unary calls, or empty if this stream was ended
     */
    Optional<String> add(SessionKey key, PeerStream stream) {
        PeerStream other = byKey.putIfAbsent(key, stream);
        while (other != null) {
            if (other.turn() > stream.turn()) {
                stream.end(replaced());
                return Optional.empty();
            }
            if (byKey.replace(key, other, stream)) {
                other.end(replaced());
                break;
            }
            other = byKey.putIfAbsent(key, stream);
        }
        if (!countForPeer(key.peer(), other != null)) {
            byKey.remove(key, stream);
            stream.end(tooMany());
            return Optional.empty();
        }
        ByteString bytes = AttachProof.randomBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray()) + "." + routerId;
        byToken.put(token, stream);
        return Optional.of(token);
    }

    private synchronized boolean countForPeer(String peer, boolean replaces) {
        boolean room = replaces || hasRoomFor(peer);
        if (room) {
            byPeer.merge(peer, 1, Integer::sum);
        }
        return room;
    }

    /** Tracks a waiting long poll until it completes. Throws {@link RouterException} if a session limit is reached. */
    public void addPoll(Principal caller, CompletableFuture<?> result) {
        synchronized (this) {
            // A session cannot take its polls to another router, so on a full one its worker would never get a job.
            if (freeSlots() == 0 && (caller.incarnation() == 0 || polls.size() >= sessionsMax)) {
                throw new RouterException(full(false));
            }
            if (!countForPeer(caller.peer(), false)) {
                throw new RouterException(tooMany());
            }
            reserved++;
        }
        CredentialHolders.Holder holder = holders.add(
                caller, reason -> result.completeExceptionally(new RouterException(ErrorMapper.error(reason))));
        polls.put(holder, result);
        unreserve();
        result.whenComplete((response, failure) -> {
            holder.release();
            polls.remove(holder);
            release(caller.peer());
        });
    }

    private void release(String peer) {
        byPeer.computeIfPresent(peer, (_, count) -> count == 1 ? null : count - 1);
    }

    /** @param everywhere whether no other router has room either */
    Error full(boolean everywhere) {
        return ErrorMapper.error(
                ErrorCode.OVERLOADED,
                (everywhere ? "the cluster is full: " : "") + "too many sessions on this router"
                        + ErrorMapper.limit(sessionsMax, "limits.sessions"),
                everywhere
                        ? "try again later; an operator can raise limits.sessions or add a router"
                        : "try another router, or try again later");
    }

    Error tooMany() {
        return ErrorMapper.error(
                ErrorCode.TOO_MANY_SESSIONS,
                "too many sessions for this peer" + ErrorMapper.limit(perPeerMax, "limits.sessions-per-peer"),
                "close another session of this peer, or use another name; a session that lost its connection ends"
                        + " within a minute");
    }

    private static Error replaced() {
        return ErrorMapper.error(
                ErrorCode.SESSION_REPLACED, "another connection resumed this incarnation", "do not reconnect");
    }

    void remove(SessionKey key, String token, PeerStream stream) {
        if (byToken.remove(token, stream)) {
            release(key.peer());
        }
        byKey.remove(key, stream);
    }

    /** Returns the id of the router that a session token names. Any text gives a result. */
    static String routerOf(String token) {
        return token.length() > TOKEN_LENGTH_MAX ? "" : token.substring(token.indexOf('.') + 1);
    }

    /** Returns the peer whose session holds this token, if it is attached here. */
    Optional<Principal> principalOf(String token) {
        PeerStream stream = byToken.get(token);
        return stream == null ? Optional.empty() : stream.principal();
    }

    /** Ends the sessions and polls that lost their credential. Does not block, so the apply thread may call it. */
    public void end(Effect.AccessEnded ended) {
        // A caller that registers or authenticates while the holders end must see a change afterwards.
        revocations.incrementAndGet();
        holders.end(ended);
        revocations.incrementAndGet();
    }

    /** Returns a number that changes whenever a credential may have been revoked. */
    long revocations() {
        return revocations.get();
    }

    /** Ends all sessions and polls, because the replica skips entries, with their deliveries and revocations. */
    public void endForCheckpoint() {
        revocations.incrementAndGet();
        goAway("this router is installing a checkpoint", Optional.empty());
        revocations.incrementAndGet();
    }

    /**
     * Ends the stream of an incarnation that has attached to another router. The client may have abandoned that attach, so {@code
     * SESSION_REPLACED}, which is final, would be wrong.
     */
    public void moved(SessionKey key) {
        PeerStream stream = byKey.get(key);
        if (stream != null) {
            stream.goAway("the session was resumed on another router", Optional.empty());
        }
    }

    /** Shows the sessions that wait for outcomes that this router is alive. It visits every session, so call it only while the log stalls. */
    public void sendKeepAlive() {
        byToken.values().forEach(PeerStream::sendKeepAlive);
    }

    /** Ends the sessions whose API token or JWT has expired. */
    public void endExpired(long nowMs) {
        holders.endExpired(nowMs);
    }

    public int size() {
        return byToken.size();
    }

    /** Returns the number of sessions and waiting polls. */
    public int clients() {
        return byToken.size() + polls.size();
    }

    /** Sends GoingAway to all sessions, and fails all polls with {@code NOT_LEADER}. */
    public void goAway(String reason, Optional<String> leaderAddress) {
        goAway(Integer.MAX_VALUE, reason, leaderAddress);
    }

    /** Ends at most this many sessions and polls, and returns their number. Sessions go first, because their own polls follow them. */
    int goAway(int most, String reason, Optional<String> leaderAddress) {
        List<PeerStream> streams = byToken.values().stream().limit(most).toList();
        streams.forEach(stream -> stream.goAway(reason, leaderAddress));
        return streams.size() + endPolls(most - streams.size(), ErrorMapper.notLeader(leaderAddress));
    }

    /** Fails at most this many polls, and returns their number. */
    public int endPolls(int most, Error error) {
        List<CompletableFuture<?>> waiting = polls.values().stream().limit(most).toList();
        waiting.forEach(poll -> poll.completeExceptionally(new RouterException(error)));
        return waiting.size();
    }

    /** Ends at most this many sessions whose clients can attach to another router, and returns their number. */
    int move(int most, String reason, Optional<String> address) {
        List<PeerStream> streams = byToken.values().stream()
                .filter(PeerStream::isMovable)
                .limit(most)
                .toList();
        streams.forEach(stream -> stream.goAway(reason, address));
        return streams.size();
    }
}
