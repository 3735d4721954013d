package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Read access to conversation lists, replies and the directory, under the rules of {@link StateView}. */
public interface ChatView {
    /**
     * Returns one page of a peer's conversations, most recently active first. The page ends early if it gets large or costly.
     *
     * @param withoutReplies whether the unread counts omit the replies in threads
     * @return empty while conversations from before log format 13 are still being listed
     */
    Optional<ConversationPage> conversations(
            String peer, ListPosition after, int conversationsMax, BodyLimit bodies, boolean withoutReplies);

    /** Returns the conversations with the whole bodies of their last messages. */
    default Optional<ConversationPage> conversations(String peer, ListPosition after, int conversationsMax) {
        return conversations(peer, after, conversationsMax, BodyLimit.NONE, false);
    }

    /** Returns the first reply to a message that the peer sent, from a recipient of that message or a worker that leased it. The message may have been trimmed. */
    Optional<Reply> reply(String requester, String conversation, long sequence);

    Optional<Profile> profile(String peer);

    /** Returns each peer's display name, which is empty if it has none or blocks the viewer. */
    List<String> displayNames(String viewer, List<String> peers);

    /** Returns true if the sender belongs to one of these issuers, and may therefore not write to the recipient. */
    boolean isConfined(List<String> issuers, String sender, String recipient);

    /** Returns when the peer's last read of its inbox without a session was logged; 0 for never. */
    long polledAtMs(String peer);

    /**
     * Searches the profiles of the peers that neither block the viewer nor lie across the boundary of an isolated issuer.
     *
     * @param prefix the start of a search term; empty for any
     * @param tag empty for any
     * @param after {@link ProfilePage#next} of the previous page; empty for the first
     */
    ProfilePage search(
            String viewer, Set<String> isolated, String prefix, String tag, ByteString after, int profilesMax);

    /** Like {@link #search}, among the members of a group that the viewer may list. It also finds unlisted profiles. */
    ProfilePage searchMembers(MemberSearch search, Set<String> isolated, ByteString after, int profilesMax);

    /** @param terms returns the search terms for a name and a display name. An unlisted profile from before log format 17 stores none. */
    record MemberSearch(
            String viewer, String group, String prefix, String tag, BiFunction<String, String, List<String>> terms) {}

    /** Returns true if the peer exists, does not hide its presence and does not block the viewer. */
    boolean showsPresence(String peer, String viewer);

    /**
     * The last direct conversation or managed group of a page, and its last other group. The two kinds are ordered separately.
     *
     * @param direct the position of the direct conversation's bucket
     * @param directIndex the log index of its last message; 0 before log format 15
     */
    record ListPosition(long direct, long directIndex, String directId, long groupAtMs, String group) {
        public static final ListPosition START = new ListPosition(Long.MAX_VALUE, 0, "", Long.MAX_VALUE, "");
    }

    record ConversationPage(List<Conversation> conversations, Optional<ListPosition> next) {}

    /** @param firstUnread the sequence of the first message that {@code unread} counts; 0 if there is none */
    record Conversation(
            String id,
            long activeAtMs,
            Optional<StateView.MessagesView> lastMessage,
            long readUpTo,
            long unread,
            long firstUnread,
            boolean unreadIsMinimum,
            long unreadMentions,
            Details details) {}

    /**
     * @param displayName the other peer's, or the group's title
     * @param pairedWith in a room for two, the other user; otherwise empty
     * @param revision empty before log format 15
     * @param mutedUntilMs may have passed; {@link Long#MAX_VALUE} for a mute without an end
     */
    record Details(
            String displayName,
            Optional<TimelineView.Revision> revision,
            long mutedUntilMs,
            boolean mutedExceptMentions,
            boolean channel,
            boolean isPrivate,
            String pairedWith) {}

    /**
     * @param inboxSequence the reply's position in the requester's inbox
     * @param requestRead whether the replier's read mark has passed the request
     */
    record Reply(StateView.MessagesView message, long inboxSequence, boolean requestRead) {}

    record Profile(String peer, String displayName, String description, List<String> tags, boolean listed) {}

    /**
     * @param next empty on the last page
     */
    record ProfilePage(List<Profile> profiles, ByteString next) {}
}
