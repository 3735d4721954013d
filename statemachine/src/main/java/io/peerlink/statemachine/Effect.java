package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.Optional;

/** A state change that components other than the proposer must be notified of after an entry is applied. Immutable. */
public sealed interface Effect {
    /**
     * Entries were appended to the peer's inbox.
     *
     * @param head the highest inbox sequence after the append
     */
    record InboxAppended(String peer, long head) implements Effect {}

    /**
     * The peer's cursor advanced.
     *
     * @param cursor the new highest confirmed inbox sequence
     */
    record CursorMoved(String peer, long cursor) implements Effect {}

    /** Unconfirmed messages in the peer's inbox ended ahead of its cursor. */
    record MessagesEnded(String peer) implements Effect {}

    /**
     * The entry used the queue and left this many jobs available. It is {@code Long.MAX_VALUE} for a deleted queue, and 0 only if jobs were
     * available before.
     */
    record JobsAvailable(String queue, long count) implements Effect {}

    /**
     * Credentials of the peer became invalid, so the sessions and waiting calls that use them must end.
     *
     * @param tokenId the start of the revoked token's hash; empty for all credentials
     * @param sparedIncarnation the session that continues; 0 for none
     */
    record AccessEnded(String peer, ByteString tokenId, long sparedIncarnation, Rejection reason) implements Effect {
        public static AccessEnded ofPeer(String peer, long sparedIncarnation, Rejection reason) {
            return new AccessEnded(peer, ByteString.EMPTY, sparedIncarnation, reason);
        }
    }

    /** Stored messages between these sequences were edited, retracted, reacted to or erased. */
    record MessagesChanged(String conversation, long first, long last) implements Effect {}

    /**
     * A group or a queue changed.
     *
     * @param peer whose membership, role, invitation or ban changed; empty for the settings
     * @param adminsOnly true if the change is hidden from the other members
     */
    record GroupChanged(String group, String peer, boolean adminsOnly) implements Effect {}

    /** A channel got messages up to this sequence. It follows the entry's {@link GroupChanged} effects. */
    record ChannelAppended(String channel, long lastSequence) implements Effect {}

    /** Stored messages of a channel changed. No change so far has a higher revision. */
    record ChannelRevised(String channel, long revision) implements Effect {}

    /** The retention deleted messages. */
    record Trimmed(String conversation) implements Effect {}

    /** The peer's own reactions changed. */
    record Reacted(String peer, String conversation) implements Effect {}

    /** @param listed whether the directory has listed the peer, before or after the change */
    record Renamed(String peer, boolean listed) implements Effect {}

    /** The peer has blocked or unblocked the other one. */
    record BlockChanged(String peer, String other) implements Effect {}

    /** A message in a channel mentions the peer. */
    record Mentioned(String peer, String channel) implements Effect {}

    /** A managed group of this issuer moved to the end of its feed. */
    record FeedChanged(String issuer) implements Effect {}

    /** A thread that the peer follows got a reply, or the peer has read, followed or left one. */
    record ThreadsChanged(String peer, String conversation) implements Effect {}

    record MuteChanged(String peer, String conversation) implements Effect {}

    /** The user has changed how it is notified. */
    record ContactChanged(String peer) implements Effect {}

    /** The webhook was set, changed or removed. */
    record WebhookChanged(String owner) implements Effect {}

    /** These messages got a reply, or ended without one. */
    record RequestsAnswered(String conversation, long first, long last) implements Effect {}

    /**
     * The log delivered the leader's running hash of an earlier entry for comparison. This is the only effect that differs between routers.
     *
     * @param index the log index that both hashes refer to
     * @param leader the leader's hash
     * @param own this router's hash; empty if it is no longer cached or precedes the checkpoint that the router started from
     */
    record StateCompared(long index, ByteString leader, Optional<ByteString> own) implements Effect {}
}
