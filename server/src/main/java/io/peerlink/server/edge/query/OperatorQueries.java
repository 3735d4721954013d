package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.HoldRequest;
import io.peerlink.protocol.v1.HoldState;
import io.peerlink.protocol.v1.ListPeerSchedulesRequest;
import io.peerlink.protocol.v1.ListPeerTokensRequest;
import io.peerlink.protocol.v1.ListPeersRequest;
import io.peerlink.protocol.v1.ListPeersResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ListTokensResponse;
import io.peerlink.protocol.v1.PeerCredential;
import io.peerlink.protocol.v1.Presence;
import io.peerlink.protocol.v1.PresenceState;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.StateView;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * An operator's queries about any peer or message, as functions of the applied state. The caller must have
 * authenticated the operator. No result contains a message body or header. Bad input throws {@link RouterException}.
 */
public final class OperatorQueries {
    private static final Pattern NAME_PREFIX = Pattern.compile("[a-z0-9._-]{0,64}");

    private final Function<String, Presence> presence;

    /** @param presence a peer's presence, even if the peer hides it */
    public OperatorQueries(Function<String, Presence> presence) {
        this.presence = presence;
    }

    public static GetStatusResponse traceMessage(StateView view, GetStatusRequest request) {
        String conversation = PeerQueries.conversation(request.getConversation());
        return view.trace(
                        conversation,
                        request.getSequence(),
                        request.getLackingOnly(),
                        request.getAfterPeer(),
                        Pages.size(request.getPageSize()))
                .map(status -> PeerQueries.response(conversation, status))
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_MESSAGE,
                        "no stored message has this id",
                        "check the id; routers delete messages after the retention period"));
    }

    public static ListPendingResponse listPeerPending(StateView view, ListPendingRequest request) {
        return PeerQueries.pending(
                view,
                PeerQueries.requirePeer(view, Names.require(request.getPeer())),
                Optional.empty(),
                request.getPageSize());
    }

    public static ListTokensResponse listPeerTokens(StateView view, ListPeerTokensRequest request) {
        return PeerQueries.tokens(view, PeerQueries.requirePeer(view, Names.require(request.getPeer())));
    }

    public static ListScheduledResponse listPeerSchedules(StateView view, ListPeerSchedulesRequest request) {
        String peer =
                request.getPeer().isEmpty() ? "" : PeerQueries.requirePeer(view, Names.require(request.getPeer()));
        return Pages.of(
                view.schedules()
                        .schedules(peer, "", PageCursors.decode(request.getAfter()), Pages.size(request.getPageSize())),
                false);
    }

    public static HoldState getHold(StateView view, HoldRequest request) {
        return HoldState.newBuilder().setHeld(view.schedules().isOnHold()).build();
    }

    public ListPeersResponse listPeers(StateView view, ListPeersRequest request) {
        String after = request.getAfterPeer().isEmpty() ? "" : Names.require(request.getAfterPeer());
        String prefix = request.getPrefix().toLowerCase(Locale.ROOT);
        if (!NAME_PREFIX.matcher(prefix).matches()) {
            return ListPeersResponse.getDefaultInstance();
        }
        Predicate<String> wanted =
                peer -> !request.getOnlineOnly() || presence.apply(peer).getState() == PresenceState.PRESENCE_ONLINE;
        StateView.PeerPage page = view.peers(
                new StateView.PeerFilter(prefix, wanted, request.getBacklogOnly()),
                after,
                Pages.size(request.getPageSize()));
        ListPeersResponse.Builder response = ListPeersResponse.newBuilder().setNextAfterPeer(page.nextAfter());
        page.peers()
                .forEach(peer -> response.addPeersBuilder()
                        .setPeer(peer.name())
                        .setRegisteredAtMs(peer.registeredAtMs())
                        .setCredential(PeerCredential.valueOf("PEER_CREDENTIAL_" + peer.credential()))
                        .setIssuer(peer.issuer())
                        .setLocked(peer.locked())
                        .setSuspended(peer.suspended())
                        .setPresence(presence.apply(peer.name()))
                        .setBacklog(peer.backlog())
                        .setBacklogCapped(peer.backlogCapped()));
        return response.build();
    }
}
