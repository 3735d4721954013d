package io.peerlink.server.edge.chat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ConversationSummary;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetPresenceRequest;
import io.peerlink.protocol.v1.GetPresenceResponse;
import io.peerlink.protocol.v1.GetProfileRequest;
import io.peerlink.protocol.v1.GetProfileResponse;
import io.peerlink.protocol.v1.GetProfilesRequest;
import io.peerlink.protocol.v1.GetProfilesResponse;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.ListConversationsResponse;
import io.peerlink.protocol.v1.SearchPeersRequest;
import io.peerlink.protocol.v1.SearchPeersResponse;
import io.peerlink.protocol.v1.SendTypingRequest;
import io.peerlink.protocol.v1.SendTypingResponse;
import io.peerlink.protocol.v1.Typing;
import io.peerlink.server.edge.application.GroupHandler;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.BodyLimits;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.IgnorableCharacters;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.ProfileMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.query.TimelineQueries;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the {@code Chat} service as functions of the applied state. Every method throws {@link RouterException}. */
public final class ChatHandler {
    private static final int TYPING_MEMBERS_MAX = 1_000;
    private static final int PROFILES_MAX = 100;
    private static final Pattern POSITION =
            Pattern.compile("(\\d{1,19}) ([a-z0-9._~-]{0,129}) (\\d{1,19}) ([a-z0-9._-]{0,64})(?: (\\d{1,19}))?");

    private final Signals signals;
    private final UnaryAdmission admission;
    private final List<String> confinedIssuers;
    private final Set<String> isolated;

    public ChatHandler(Signals signals, UnaryAdmission admission, List<String> confinedIssuers, Set<String> isolated) {
        this.isolated = isolated;
        this.confinedIssuers = confinedIssuers;
        this.signals = signals;
        this.admission = admission;
    }

    public ListConversationsResponse listConversations(
            Principal caller, StateView view, ListConversationsRequest request) {
        String peer = caller.peer();
        ChatView.ConversationPage page = view.chat()
                .conversations(
                        peer,
                        position(request.getAfter()),
                        Pages.size(request.getPageSize()),
                        BodyLimits.of(request.hasMaxBody(), request.getMaxBody()),
                        request.getThreadsApart())
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UPGRADE_PENDING,
                        "the routers are still listing the conversations from before the upgrade",
                        "retry shortly"));
        ListConversationsResponse.Builder response = ListConversationsResponse.newBuilder();
        page.next().ifPresent(next -> response.setCursor(cursor(next)));
        for (ChatView.Conversation conversation : page.conversations()) {
            Optional<String> other = Conversations.otherSide(conversation.id(), peer);
            boolean hidden = other.isPresent() && view.isolation(isolated).hidesPeer(other.get(), peer);
            ConversationSummary.Builder summary = response.addConversationsBuilder()
                    .setConversation(conversation.id())
                    .setName(other.orElse(conversation.id()))
                    .setGroup(!Conversations.isDirect(conversation.id()))
                    .setActiveAtMs(conversation.activeAtMs())
                    .setReadUpToSequence(conversation.readUpTo())
                    .setUnread(conversation.unread())
                    .setFirstUnread(conversation.firstUnread())
                    .setUnreadIsMinimum(conversation.unreadIsMinimum())
                    .setUnreadMentions(conversation.unreadMentions())
                    .setChannel(conversation.details().channel())
                    .setPrivate(conversation.details().isPrivate())
                    .setPairedWith(conversation.details().pairedWith())
                    .setDisplayName(hidden ? "" : conversation.details().displayName())
                    .setRevision(TimelineQueries.text(conversation.details().revision()));
            if (summary.getGroup()) {
                view.groups()
                        .group(peer, conversation.id())
                        .ifPresent(group -> summary.setGroupRevision(GroupHandler.revision(group)));
            }
            long mutedUntilMs = conversation.details().mutedUntilMs();
            if (mutedUntilMs > view.clockMs()) {
                summary.setMuted(true)
                        .setMutedExceptMentions(conversation.details().mutedExceptMentions())
                        .setMutedUntilMs(mutedUntilMs == Long.MAX_VALUE ? 0 : mutedUntilMs);
            }
            conversation.lastMessage().ifPresent(last -> summary.setLastMessage(FrameMapper.messages(last)));
        }
        return response.build();
    }

    private static String cursor(ChatView.ListPosition next) {
        return PageCursors.encode(ByteString.copyFromUtf8(next.direct() + " " + next.directId() + " " + next.groupAtMs()
                + " " + next.group() + " " + next.directIndex()));
    }

    private static ChatView.ListPosition position(String cursor) {
        if (cursor.isEmpty()) {
            return ChatView.ListPosition.START;
        }
        Matcher parts = POSITION.matcher(PageCursors.decode(cursor).toStringUtf8());
        try {
            if (parts.matches()) {
                return new ChatView.ListPosition(
                        Long.parseLong(parts.group(1)),
                        parts.group(5) == null ? 0 : Long.parseLong(parts.group(5)),
                        parts.group(2),
                        Long.parseLong(parts.group(3)),
                        parts.group(4));
            }
        } catch (NumberFormatException e) {
            throw PageCursors.malformed();
        }
        throw PageCursors.malformed();
    }

    public GetPresenceResponse getPresence(Principal caller, StateView view, GetPresenceRequest request) {
        if (request.getPeersCount() > Signals.WATCHED_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many peers in one request (limit 1,000)",
                    "split the list into several requests");
        }
        return GetPresenceResponse.newBuilder()
                .addAllPeers(request.getPeersList().stream()
                        .map(peer -> signals.presence(view, caller.peer(), Names.require(peer)))
                        .toList())
                .build();
    }

    public SendTypingResponse sendTyping(Principal caller, StateView view, SendTypingRequest request) {
        String peer = caller.peer();
        admission.admitSignal(peer);
        String conversation = PeerQueries.conversation(peer, view, request.getConversation());
        Typing typing = Typing.newBuilder()
                .setConversation(conversation)
                .setPeer(peer)
                .setStopped(request.getStopped())
                .build();
        signals.typing(view, typing, participants(view, peer, conversation));
        return SendTypingResponse.getDefaultInstance();
    }

    private List<String> participants(StateView view, String peer, String conversation) {
        Optional<String> other = Conversations.otherSide(conversation, peer);
        if (other.isPresent()) {
            return view.chat().isConfined(confinedIssuers, peer, other.get())
                            || view.isolation(isolated).hidesPeer(other.get(), peer)
                    ? List.of()
                    : List.of(other.get());
        }
        if (!view.isMember(conversation, peer) && !view.groups().manages(conversation, peer)) {
            throw new RouterException(ErrorMapper.error(Rejection.UNKNOWN_CONVERSATION));
        }
        if (view.groups().hidesMembers(conversation, peer)) {
            return List.of();
        }
        List<StateView.MemberView> members =
                view.members(conversation, "", TYPING_MEMBERS_MAX + 1).orElse(List.of());
        return members.size() > TYPING_MEMBERS_MAX
                ? List.of()
                : members.stream().map(StateView.MemberView::peer).toList();
    }

    public SearchPeersResponse searchPeers(Principal caller, StateView view, SearchPeersRequest request) {
        String prefix = choosePrefix(caller, view, request);
        ChatView.ProfilePage page = findProfiles(caller, view, request, prefix);
        SearchPeersResponse.Builder response =
                SearchPeersResponse.newBuilder().setCursor(PageCursors.encode(page.next()));
        page.profiles()
                .forEach(profile ->
                        response.addPeersBuilder().setPeer(profile.peer()).setProfile(ProfileMapper.profile(profile)));
        return response.build();
    }

    /**
     * Drops the ignorable characters of a prefix unless a name has them too. The terms of a profile that was last saved before version 0.9.0
     * exist only with them.
     */
    private String choosePrefix(Principal caller, StateView view, SearchPeersRequest request) {
        String typed = ProfileMapper.searchPrefix(request.getPrefix());
        String visible = ProfileMapper.searchPrefix(IgnorableCharacters.removeFrom(request.getPrefix()));
        if (typed.equals(visible)) {
            return visible;
        }
        SearchPeersRequest first =
                request.toBuilder().clearAfter().setPageSize(1).build();
        ChatView.ProfilePage page = findProfiles(caller, view, first, typed);
        return page.profiles().isEmpty() && page.next().isEmpty() ? visible : typed;
    }

    private ChatView.ProfilePage findProfiles(
            Principal caller, StateView view, SearchPeersRequest request, String prefix) {
        String tag = request.getTag().isEmpty() ? "" : Names.require(request.getTag());
        ByteString after = PageCursors.decode(request.getAfter());
        int size = Pages.size(request.getPageSize());
        if (request.getGroup().isEmpty()) {
            return view.chat().search(caller.peer(), isolated, prefix, tag, after, size);
        }
        String group = Names.require(request.getGroup());
        PeerQueries.requireMembers(view, caller.peer(), group, "", 1);
        ChatView.MemberSearch search =
                new ChatView.MemberSearch(caller.peer(), group, prefix, tag, ProfileMapper::terms);
        return view.chat().searchMembers(search, isolated, after, size);
    }

    public GetProfileResponse getProfile(Principal caller, StateView view, GetProfileRequest request) {
        String peer = request.getPeer().isEmpty() ? caller.peer() : Names.require(request.getPeer());
        Optional<ChatView.Profile> profile = view.chat().profile(peer);
        GetProfileResponse.Builder response = GetProfileResponse.newBuilder().setPeer(peer);
        if (peer.equals(caller.peer())) {
            response.setPresenceHidden(!view.chat().showsPresence(peer, peer));
        } else if (profile.isEmpty() || hidesProfile(view, peer, caller.peer())) {
            throw new RouterException(
                    ErrorCode.UNKNOWN_NAME,
                    "no peer with this name is in the directory",
                    "check the spelling; a peer is listed once it has set a profile");
        }
        profile.ifPresent(found -> response.setProfile(ProfileMapper.profile(found)));
        return response.build();
    }

    public GetProfilesResponse getProfiles(Principal caller, StateView view, GetProfilesRequest request) {
        if (request.getPeersCount() > PROFILES_MAX) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "too many names in one request (limit 100)",
                    "split the list into several requests");
        }
        GetProfilesResponse.Builder response = GetProfilesResponse.newBuilder();
        request.getPeersList().stream()
                .map(Names::require)
                .distinct()
                .filter(peer -> !hidesProfile(view, peer, caller.peer()))
                .flatMap(peer -> view.chat().profile(peer).stream())
                .forEach(profile ->
                        response.addPeersBuilder().setPeer(profile.peer()).setProfile(ProfileMapper.profile(profile)));
        return response.build();
    }

    private boolean hidesProfile(StateView view, String peer, String viewer) {
        return !view.isolation(isolated)
                .withoutProfiles(List.of(peer), List.of(viewer))
                .isEmpty();
    }
}
