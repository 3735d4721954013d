package io.peerlink.statemachine.state;

import io.peerlink.log.v1.IssuerRules;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The restrictions that JWT issuers put on their users during one entry. They follow the name, so they also hold for the API tokens that a
 * user creates. Apply thread only.
 *
 * <p>Each allowance of a user is a token bucket in the form of the generic cell rate algorithm, which stores one time.
 */
public final class UserRules {
    private static final long MINUTE_US = 60_000_000;
    private static final long DAY_US = 24 * 60 * MINUTE_US;

    private final Transaction transaction;
    private final List<IssuerRules> issuers;
    private final boolean hasWindowsAndLists;
    private final boolean hasRoomRights;
    private final boolean hasDailyLimits;
    private final long clockUs;
    private final Isolation isolation;

    UserRules(Transaction transaction, EntryState.Entry entry, long clockMs) {
        this.transaction = transaction;
        this.issuers = entry.issuers();
        this.hasWindowsAndLists = entry.reached(Formats.VERSION_0_6);
        this.hasRoomRights = entry.reached(Formats.VERSION_0_8);
        this.hasDailyLimits = entry.reached(Formats.VERSION_0_9);
        this.clockUs = clockMs * 1_000;
        this.isolation = new Isolation(
                transaction,
                issuers.isEmpty()
                        ? Set.of()
                        : issuers.stream()
                                .filter(IssuerRules::getIsolated)
                                .map(IssuerRules::getIssuer)
                                .collect(Collectors.toSet()));
    }

    public Isolation isolation() {
        return isolation;
    }

    /** Returns the rules for this peer, which restrict nothing unless it is a user of one of the issuers. */
    public IssuerRules of(String peer) {
        String issuer = issuers.isEmpty() ? "" : Peers.governingIssuer(record(peer));
        for (IssuerRules rules : issuers) {
            if (!issuer.isEmpty() && rules.getIssuer().equals(issuer)) {
                return rules;
            }
        }
        return IssuerRules.getDefaultInstance();
    }

    /** Returns true if the peer is a user of an issuer, and not its back end. */
    public boolean isUser(String peer) {
        return !Peers.governingIssuer(record(peer)).isEmpty();
    }

    /** Returns true if the peer's issuer still lets it edit a message with this time. */
    public boolean mayEdit(String peer, long sentAtMs) {
        IssuerRules rules = of(peer);
        return !rules.hasEditWindowMs() || isWithin(rules.getEditWindowMs(), sentAtMs);
    }

    /** Returns true if the peer's issuer still lets it retract a message with this time. */
    public boolean mayRetract(String peer, long sentAtMs) {
        IssuerRules rules = of(peer);
        return !rules.hasRetractWindowMs() || isWithin(rules.getRetractWindowMs(), sentAtMs);
    }

    /** The time of an imported message can be ahead of the clock. */
    private boolean isWithin(long windowMs, long sentAtMs) {
        return !hasWindowsAndLists || Math.max(0, clockUs / 1_000 - sentAtMs) < windowMs;
    }

    /** Returns the only keys with which the peer may react; empty if its issuer has no such list. */
    public List<String> reactionKeys(String peer) {
        return hasWindowsAndLists ? of(peer).getReactionsList() : List.of();
    }

    /** Returns true if the peer's issuer manages this public group, and lets its users join such groups without an invitation. */
    public boolean mayJoinUninvited(String peer, GroupRecord group) {
        IssuerRules rules = of(peer);
        return rules.getJoinsPublicGroups()
                && !group.getPrivate()
                && group.getManagedBy().equals(rules.getIssuer());
    }

    /** Returns true if the peer's issuer lets the scope self create managed groups, and use its role in groups. */
    public boolean managesRooms(String peer) {
        return hasRoomRights && of(peer).getManagesRooms();
    }

    /** Returns how many messages, schedules, edits, reactions and rooms the peer may write now. */
    public int allowance(String peer) {
        int perMinute = of(peer).getSendsPerMinute();
        return perMinute <= 0
                ? Integer.MAX_VALUE
                : (int) Math.min(perMinute, (clockUs + MINUTE_US - fullAtUs(peer)) / costUs(perMinute));
    }

    /** A limit that the peer has reached, and the time until it may write again. */
    public record Wait(Rejection rejection, long ms) {
        private static Wait of(Rejection rejection, long us) {
            return new Wait(rejection, Math.ceilDiv(us, 1_000));
        }
    }

    /** Returns null if the peer may make a write that stores no body. */
    public @Nullable Wait waitToWrite(String peer) {
        return allowance(peer) > 0
                ? null
                : Wait.of(
                        Rejection.ALLOWANCE_USED,
                        fullAtUs(peer) + costUs(of(peer).getSendsPerMinute()) - MINUTE_US - clockUs);
    }

    /** Returns null if the peer may store a body. The size does not matter, so one request can exceed the allowance of bytes. */
    public @Nullable Wait waitToStore(String peer) {
        long waitUs = hasDailyLimits && of(peer).getBytesPerDay() > 0
                ? record(peer).getBytesFullAtUs() - DAY_US - clockUs
                : 0;
        return waitUs > 0 ? Wait.of(Rejection.BYTES_USED, waitUs) : waitToWrite(peer);
    }

    /** Returns null if the peer may create a group or a queue. */
    public @Nullable Wait waitToCreate(String peer) {
        long waitUs = roomCostUs(peer) == 0 ? 0 : record(peer).getRoomsFullAtUs() + roomCostUs(peer) - DAY_US - clockUs;
        return waitUs > 0 ? Wait.of(Rejection.ROOMS_USED, waitUs) : null;
    }

    /** Takes accepted writes, and the bytes that they have added, from the peer's allowances. */
    public void charge(String peer, int writes, long bytes) {
        IssuerRules rules = of(peer);
        boolean countsBytes = hasDailyLimits && rules.getBytesPerDay() > 0 && bytes > 0;
        if (rules.getSendsPerMinute() <= 0 && !countsBytes) {
            return;
        }
        PeerRecord.Builder record = record(peer).toBuilder();
        if (rules.getSendsPerMinute() > 0) {
            record.setAllowanceFullAtUs(fullAtUs(peer) + writes * costUs(rules.getSendsPerMinute()));
        }
        if (countsBytes) {
            record.setBytesFullAtUs(Math.max(clockUs, record.getBytesFullAtUs())
                    + Math.ceilDiv(bytes * DAY_US, rules.getBytesPerDay()));
        }
        transaction.put(Tables.PEERS, KeyCodec.name(peer), record.build());
    }

    /** Takes a new group or queue from the peer's allowance. */
    public void chargeRoom(String peer) {
        if (roomCostUs(peer) > 0) {
            PeerRecord record = record(peer);
            transaction.put(
                    Tables.PEERS,
                    KeyCodec.name(peer),
                    record.toBuilder()
                            .setRoomsFullAtUs(Math.max(clockUs, record.getRoomsFullAtUs()) + roomCostUs(peer))
                            .build());
        }
    }

    /** Returns 0 without a limit. */
    private long roomCostUs(String peer) {
        int perDay = of(peer).getRoomsPerDay();
        return hasDailyLimits && perDay > 0 ? DAY_US / perDay : 0;
    }

    private static long costUs(int perMinute) {
        return Math.max(1, MINUTE_US / perMinute);
    }

    private long fullAtUs(String peer) {
        return Math.max(clockUs, record(peer).getAllowanceFullAtUs());
    }

    private PeerRecord record(String peer) {
        return Peers.findOrEmpty(transaction, peer);
    }
}
