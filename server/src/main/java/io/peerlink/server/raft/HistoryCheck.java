package io.peerlink.server.raft;

import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.relay.v1.HistoryStamp;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.server.identity.RaftIds;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether another router holds the same history as this one. Names cannot show that, because a restored or recreated cluster can
 * have the same cluster id and router ids. Routers therefore send a stamp with each call. Thread-safe, and never blocks.
 */
public final class HistoryCheck {
    private static final Logger LOGGER = LoggerFactory.getLogger(HistoryCheck.class);

    private final DataDirectory data;
    private final Supplier<AppliedState> applied;
    private final long restoredIndex;

    public HistoryCheck(DataDirectory data, Supplier<AppliedState> applied) {
        this.data = data;
        this.applied = applied;
        this.restoredIndex = data.owner().restoredIndex();
    }

    /** @param recipient the recipient's Raft id; empty if it is not known */
    public byte[] stampFor(String recipient) {
        HistoryStamp.Builder stamp = HistoryStamp.newBuilder()
                .setRaftId(data.owner().raftId())
                .setDirectoryId(data.owner().directoryId())
                .setOrigin(data.owner().origin());
        epoch().ifPresent(stamp::setEpoch);
        data.directoryIdOf(recipient).ifPresent(stamp::setRecipientDirectoryId);
        return stamp.build().toByteArray();
    }

    /**
     * Returns true if the stamp's sender may share this router's history. Otherwise it logs the cause.
     *
     * @param stamp empty if the sender sent none
     * @param address the sender's address, for the log
     */
    public boolean accepts(byte[] stamp, @Nullable Object address) {
        try {
            return accepts(HistoryStamp.parseFrom(stamp), address);
        } catch (InvalidProtocolBufferException e) {
            return accepts(HistoryStamp.getDefaultInstance(), address);
        }
    }

    /** Like {@link #accepts(byte[], Object)}, for a parsed stamp. */
    public boolean accepts(HistoryStamp other, @Nullable Object address) {
        Optional<String> difference = difference(other);
        difference.ifPresent(cause -> LOGGER.warn(
                "refusing calls from {}, which holds another history: {}. Its address is {}. Correct the addresses in"
                        + " its configuration, or stop it",
                ServerConfig.isRouterId(RaftIds.routerId(other.getRaftId()))
                        ? RaftIds.routerId(other.getRaftId())
                        : "a router",
                cause,
                address));
        return difference.isEmpty();
    }

    private Optional<String> difference(HistoryStamp other) {
        if (other.getDirectoryId().isEmpty()) {
            return Optional.of("it sends no stamp, so it runs a version older than 0.8.0");
        }
        OptionalLong epoch = epoch();
        if (other.hasEpoch() && epoch.equals(OptionalLong.of(other.getEpoch()))) {
            return Optional.empty();
        }
        // A router has no epoch before its first entry, also after a restart, so the recorded directories come next.
        Optional<String> known = data.directoryIdOf(other.getRaftId());
        if (known.isPresent()) {
            return when(
                    !known.get().equals(other.getDirectoryId()), "the member with that id has another data directory");
        }
        if (!other.getRecipientDirectoryId().isEmpty()) {
            return when(
                    !other.getRecipientDirectoryId().equals(data.owner().directoryId()),
                    "it knows this router's id with another data directory");
        }
        return differenceOfUnmet(other, epoch);
    }

    /** Compares two routers that have not recorded each other, and that have no common epoch. */
    private Optional<String> differenceOfUnmet(HistoryStamp other, OptionalLong epoch) {
        if (other.hasEpoch() && epoch.isPresent()) {
            return Optional.of("its history began at " + Instant.ofEpochMilli(other.getEpoch())
                    + ", and this router's at " + Instant.ofEpochMilli(epoch.getAsLong()));
        }
        Owner sender = new Owner("", "", other.getDirectoryId(), other.getOrigin());
        if (data.owner().joined()) {
            return when(sender.restored() && epoch.isPresent(), "it was restored, and has applied no entry since");
        }
        return when(
                !sender.joined() && !sender.origin().equals(data.owner().origin()),
                "the two were not initialized from the same backup");
    }

    private OptionalLong epoch() {
        AppliedState state = applied.get();
        return state.index() > restoredIndex ? state.epoch() : OptionalLong.empty();
    }

    private static Optional<String> when(boolean differs, String cause) {
        return differs ? Optional.of(cause) : Optional.empty();
    }
}
