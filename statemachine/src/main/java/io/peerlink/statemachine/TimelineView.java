package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.PeerRequest.Idempotency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What a device needs to keep a copy of a conversation current, under the rules of {@link StateView}. */
public interface TimelineView {
    /** Like {@link StateView#history}, in either direction. The viewer's direct conversation without messages gives an empty page. */
    Optional<Page> history(String viewer, String conversation, Selection selection);

    /** Returns true if the viewer takes or took part in a group, or in a direct conversation that has had a message. */
    boolean knows(String viewer, String conversation);

    /** Returns the sequence of the message that a peer sent to a recipient with this idempotency key, while the routers keep the key. */
    OptionalLong sentWithKey(String sender, Idempotency key);

    /** Returns the visible messages that changed after a revision, in the order of their last change. Empty if the client must reload. */
    Optional<Page> changes(String viewer, String conversation, Revision since, int messagesMax, BodyLimit bodies);

    /** Returns the changes with all their bodies. */
    default Optional<Page> changes(String viewer, String conversation, Revision since, int messagesMax) {
        return changes(viewer, conversation, since, messagesMax, BodyLimit.NONE);
    }

    /** Returns those of the peers whose history covers one of the sequences {@code first..last}. */
    List<String> readers(List<String> peers, String conversation, long first, long last);

    /** @param after {@link OwnReactions#position} of the previous page's last entry; empty for the first page */
    List<OwnReactions> reactionsOf(String peer, ByteString after, int entriesMax);

    /** Returns who reacted in a conversation, by sequence and name, from this message on and after this peer. */
    List<Reactor> reactors(String conversation, long sequence, String afterPeer, int entriesMax);

    record Reactor(long sequence, String peer, List<String> keys) {}

    /** Returns the peer's imported messages in a group above a sequence, even if it cannot read the group. The scan is bounded. */
    ImportPage importsOf(String peer, String group, long afterSequence, int messagesMax);

    /** @param nextAfter the sequence after which the next page starts; 0 on the last page */
    record ImportPage(List<StateView.MessagesView> messages, long nextAfter) {}

    /**
     * @param after if present, the page starts after this sequence instead of ending at the newest message
     * @param before 0 for no bound
     */
    record Selection(
            OptionalLong after, long before, int messagesMax, boolean states, Filter filter, BodyLimit bodies) {
        public Selection(OptionalLong after, long before, int messagesMax, boolean states, Filter filter) {
            this(after, before, messagesMax, states, filter, BodyLimit.NONE);
        }

        public Selection(OptionalLong after, long before, int messagesMax, boolean states) {
            this(after, before, messagesMax, states, Filter.ALL);
        }
    }

    /** The messages that a page includes. */
    record Filter(Kind kind, long root) {
        public static final Filter ALL = new Filter(Kind.ALL, 0);
        public static final Filter WITHOUT_REPLIES = new Filter(Kind.WITHOUT_REPLIES, 0);
        /** The messages that mention the viewer, and the replies to its messages. */
        public static final Filter MENTIONS = new Filter(Kind.MENTIONS, 0);

        public enum Kind {
            ALL,
            WITHOUT_REPLIES,
            THREAD,
            MENTIONS
        }

        /** Selects the replies in the thread of this root or reply. */
        public static Filter thread(long root) {
            return new Filter(Kind.THREAD, root);
        }
    }

    /**
     * A position in a conversation's changes. It is valid in one history of the cluster, and while the viewer can read the same range.
     *
     * @param membership the first sequence that the viewer's current membership shows. For a former member, the time of its departure, or 0.
     */
    record Revision(long epoch, long membership, long number) {}

    /**
     * @param revision empty before log format 15
     * @param next with a filter and {@code more}, the last sequence that the page covers; otherwise 0. Such a page can be short or empty.
     */
    record Page(List<Message> messages, boolean more, Optional<Revision> revision, long trimmedUpTo, long next) {}

    /**
     * @param states the number of recipients in each state that has any
     * @param placeholder whether it only stands for a root that the viewer cannot read
     */
    record Message(
            StateView.MessagesView content,
            List<Reaction> reactions,
            Replies replies,
            Optional<Map<StateView.RecipientState, Integer>> states,
            boolean placeholder) {}

    /** The replies in a message's thread that the viewer can read. */
    record Replies(long count, long lastSequence) {
        public static final Replies NONE = new Replies(0, 0);
    }

    record Reaction(String key, int count, boolean mine) {}

    record OwnReactions(String conversation, long sequence, List<String> keys, ByteString position) {}
}
