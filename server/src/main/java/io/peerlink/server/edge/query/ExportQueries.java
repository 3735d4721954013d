package io.peerlink.server.edge.query;

import io.peerlink.protocol.v1.ListFailureReasonsRequest;
import io.peerlink.protocol.v1.ListFailureReasonsResponse;
import io.peerlink.protocol.v1.ListGroupsRequest;
import io.peerlink.protocol.v1.ListGroupsResponse;
import io.peerlink.protocol.v1.ListInstanceLabelsRequest;
import io.peerlink.protocol.v1.ListInstanceLabelsResponse;
import io.peerlink.protocol.v1.ListOwnImportsRequest;
import io.peerlink.protocol.v1.ListOwnImportsResponse;
import io.peerlink.protocol.v1.ListOwnReactionsRequest;
import io.peerlink.protocol.v1.ListOwnReactionsResponse;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.statemachine.EndingView;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TimelineView;
import java.util.List;

/** The queries that complete an export of a peer's data, as functions of the applied state. */
public final class ExportQueries {
    private ExportQueries() {}

    public static ListGroupsResponse listFormerGroups(Principal caller, StateView view, ListGroupsRequest request) {
        int size = Pages.size(request.getPageSize());
        List<String> groups = view.groups().formerGroupsOf(caller.peer(), request.getAfterGroup(), size + 1);
        return ListGroupsResponse.newBuilder()
                .addAllGroups(groups.stream().limit(size).toList())
                .setMore(groups.size() > size)
                .build();
    }

    public static ListFailureReasonsResponse listFailureReasons(
            Principal caller, StateView view, ListFailureReasonsRequest request) {
        String conversation = PeerQueries.conversation(caller.peer(), view, request.getConversation());
        EndingView.ReasonPage page = view.endings()
                .failureReasons(
                        caller.peer(),
                        conversation,
                        PageCursors.decode(request.getAfter()),
                        Pages.size(request.getPageSize()));
        ListFailureReasonsResponse.Builder response = ListFailureReasonsResponse.newBuilder()
                .setConversation(conversation)
                .setCursor(PageCursors.encode(page.next()));
        for (EndingView.Reason reason : page.reasons()) {
            response.addReasonsBuilder()
                    .setFromSequence(reason.firstSequence())
                    .setUpToSequence(reason.lastSequence())
                    .setAuthor(reason.author())
                    .setText(reason.text());
        }
        return response.build();
    }

    public static ListInstanceLabelsResponse listInstanceLabels(
            Principal caller, StateView view, ListInstanceLabelsRequest request) {
        String queue = Names.require(request.getQueue());
        EndingView.LabelPage page = view.endings()
                .instanceLabels(
                        caller.peer(),
                        queue,
                        PageCursors.decode(request.getAfter()),
                        Pages.size(request.getPageSize()));
        ListInstanceLabelsResponse.Builder response =
                ListInstanceLabelsResponse.newBuilder().setQueue(queue).setCursor(PageCursors.encode(page.next()));
        page.labels()
                .forEach(label -> response.addLabelsBuilder()
                        .setFromSequence(label.firstSequence())
                        .setUpToSequence(label.lastSequence())
                        .setInstance(label.instance()));
        return response.build();
    }

    public static ListOwnImportsResponse listImports(Principal caller, StateView view, ListOwnImportsRequest request) {
        if (!request.getAfter().matches("[0-9]{0,18}")) {
            throw PageCursors.malformed();
        }
        TimelineView.ImportPage page = view.timelines()
                .importsOf(
                        caller.peer(),
                        Names.require(request.getGroup()),
                        Long.parseLong("0" + request.getAfter()),
                        Pages.size(request.getPageSize()));
        return ListOwnImportsResponse.newBuilder()
                .addAllMessages(
                        page.messages().stream().map(FrameMapper::messages).toList())
                .setCursor(page.nextAfter() == 0 ? "" : Long.toString(page.nextAfter()))
                .build();
    }

    public static ListOwnReactionsResponse listReactions(
            Principal caller, StateView view, ListOwnReactionsRequest request) {
        int size = Pages.size(request.getPageSize());
        List<TimelineView.OwnReactions> found =
                view.timelines().reactionsOf(caller.peer(), PageCursors.decode(request.getAfter()), size + 1);
        ListOwnReactionsResponse.Builder response = ListOwnReactionsResponse.newBuilder()
                .setCursor(
                        found.size() > size
                                ? PageCursors.encode(found.get(size - 1).position())
                                : "");
        found.stream()
                .limit(size)
                .forEach(own -> response.addReactionsBuilder()
                        .setConversation(own.conversation())
                        .setSequence(own.sequence())
                        .addAllKeys(own.keys()));
        return response.build();
    }
}
