package io.peerlink.server.edge.application;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.AddMembersRequest;
import io.peerlink.protocol.v1.AddMembersResponse;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.Done;
import io.peerlink.protocol.v1.GroupInfo;
import io.peerlink.protocol.v1.ListBansRequest;
import io.peerlink.protocol.v1.ListBansResponse;
import io.peerlink.protocol.v1.ListManagedGroupsRequest;
import io.peerlink.protocol.v1.ListManagedGroupsResponse;
import io.peerlink.protocol.v1.ListMembersRequest;
import io.peerlink.protocol.v1.ListMembersResponse;
import io.peerlink.protocol.v1.ListReactorsRequest;
import io.peerlink.protocol.v1.ListReactorsResponse;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutGroupResponse;
import io.peerlink.protocol.v1.SkippedPeer;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.MessageRetention;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TimelineView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the requests of back ends and operators about an issuer's groups. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class ManagedGroupHandler {
    private static final Pattern POSITION = Pattern.compile("([^ \\x00]+) ([a-z0-9._-]{1,64})");

    private final ServerConfig config;
    private final WritePath writes;
    private final LinearizableReads reads;
    private final Executor work;

    public ManagedGroupHandler(ServerConfig config, WritePath writes, LinearizableReads reads, Executor work) {
        this.config = config;
        this.writes = writes;
        this.reads = reads;
        this.work = work;
    }

    public CompletableFuture<PutGroupResponse> put(IssuerCaller caller, PutGroupRequest request) {
        Issuer issuer = caller.issuer(config, request.getIssuer());
        String group = Names.require(request.getGroup());
        ApplicationMapper.requireFewNames(request.getMembersCount());
        writes.mapper().chat().requireValid(request.getTitle(), request.getTopic(), request.getRetentionMs());
        caller.admit(writes, request.getMembersCount());
        Map<String, String> subjects = new LinkedHashMap<>();
        request.getMembersList()
                .forEach(subject ->
                        subjects.put(reads.read(view -> BackEndHandler.name(view, issuer, subject)), subject));
        ApplicationMapper.requirePair(request);
        List<String> pairUsers = request.getPairUsersList().stream()
                .map(subject -> reads.read(view -> BackEndHandler.name(view, issuer, subject)))
                .toList();
        return CommandFuture.repeatable(Outcome.GroupPut.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.name(),
                        ApplicationMapper.putGroup(
                                caller.peer(), config, issuer, subjects.keySet(), pairUsers, request))
                .thenComposeAsync(
                        put -> current(caller.name(), group)
                                .thenApply(info -> PutGroupResponse.newBuilder()
                                        .setGroup(info)
                                        .setCreated(put.created())
                                        .setAdded(put.members().added())
                                        .addAllSkipped(
                                                skipped(put.members(), name -> subjects.getOrDefault(name, name)))
                                        .build()),
                        work);
    }

    public CompletableFuture<AddMembersResponse> addMembers(IssuerCaller caller, AddMembersRequest request) {
        ApplicationMapper.requireFewNames(request.getPeersCount());
        caller.admit(writes, request.getPeersCount());
        return CommandFuture.repeatable(Outcome.MembersAdded.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        caller.name(),
                        ApplicationMapper.addMembers(caller.peer(), request, config.limits()))
                .thenApply(result -> AddMembersResponse.newBuilder()
                        .setAdded(result.added())
                        .addAllSkipped(skipped(result, UnaryOperator.identity()))
                        .build());
    }

    private List<SkippedPeer> skipped(Outcome.MembersAdded result, UnaryOperator<String> asRequested) {
        return result.skipped().entrySet().stream()
                .map(peer -> SkippedPeer.newBuilder()
                        .setPeer(asRequested.apply(peer.getKey()))
                        .setError(writes.mapper().error(peer.getValue()))
                        .build())
                .toList();
    }

    public ListManagedGroupsResponse list(IssuerCaller caller, StateView view, ListManagedGroupsRequest request) {
        // An operator can also list the groups of an issuer that is no longer configured.
        String issuer = caller.peer().isEmpty()
                ? request.getIssuer()
                : caller.ownIssuer(config, view, request.getIssuer()).name();
        Matcher after = POSITION.matcher(PageCursors.decode(request.getAfter()).toStringUtf8());
        boolean continues = after.matches();
        if (!continues && !request.getAfter().isEmpty()) {
            throw PageCursors.malformed();
        }
        int size = Pages.size(request.getPageSize());
        List<GroupView.Group> groups = view.groups()
                .managedGroups(
                        caller.name(),
                        issuer,
                        continues ? after.group(1) : "",
                        continues ? after.group(2) : "",
                        size + 1);
        MessageRetention retention = writes.mapper().chat().retention();
        ListManagedGroupsResponse.Builder page = ListManagedGroupsResponse.newBuilder()
                .setDefaultRetentionMs(retention.historyMs())
                .setMaxRetentionMs(retention.maxMs());
        groups.stream().limit(size).forEach(group -> page.addGroups(GroupHandler.info(writes, group)));
        if (groups.size() > size) {
            GroupView.Group last = groups.get(size - 1);
            page.setCursor(PageCursors.encode(ByteString.copyFromUtf8(last.managedBy() + " " + last.name())));
        }
        return page.build();
    }

    public ListBansResponse bans(IssuerCaller caller, StateView view, ListBansRequest request) {
        GroupView.Group group = findOwn(caller, view, request.getIssuer(), request.getGroup());
        String after = request.getAfterPeer().isEmpty() ? "" : Names.require(request.getAfterPeer());
        int size = Pages.size(request.getPageSize());
        List<String> peers = view.groups().bans(group.name(), after, size + 1);
        return ListBansResponse.newBuilder()
                .addAllPeers(peers.subList(0, Math.min(size, peers.size())))
                .setMore(peers.size() > size)
                .build();
    }

    public ListReactorsResponse reactors(IssuerCaller caller, StateView view, ListReactorsRequest request) {
        GroupView.Group group = findOwn(caller, view, request.getIssuer(), request.getGroup());
        String after = request.getAfterPeer().isEmpty() ? "" : Names.require(request.getAfterPeer());
        int size = Pages.size(request.getPageSize());
        List<TimelineView.Reactor> found = request.getSequence() < 0
                ? List.of()
                : view.timelines().reactors(group.name(), request.getSequence(), after, size + 1);
        ListReactorsResponse.Builder response =
                ListReactorsResponse.newBuilder().setMore(found.size() > size);
        found.stream()
                .limit(size)
                .forEach(reactor -> response.addReactorsBuilder()
                        .setSequence(reactor.sequence())
                        .setPeer(reactor.peer())
                        .addAllKeys(reactor.keys()));
        return response.build();
    }

    private GroupView.Group findOwn(IssuerCaller caller, StateView view, String issuerName, String name) {
        Issuer issuer = caller.ownIssuer(config, view, issuerName);
        GroupView.Group group = find(view, caller.name(), Names.require(name));
        if (!group.managedBy().equals(issuer.name())) {
            throw new RouterException(ErrorMapper.error(Rejection.NOT_MANAGED));
        }
        return group;
    }

    public static ListMembersResponse membersForOperator(StateView view, ListMembersRequest request) {
        String group = find(view, "", Names.require(request.getGroup())).name();
        int size = Pages.size(request.getPageSize());
        return PeerQueries.members(
                view, "", view.members(group, request.getAfterPeer(), size + 1).orElse(List.of()), size);
    }

    public CompletableFuture<GroupInfo> updateAsOperator(UpdateGroupRequest request) {
        String group = Names.require(request.getGroup());
        writes.mapper().chat().requireValid(request.getTitle(), request.getTopic(), request.getRetentionMs());
        return CommandFuture.repeatable(Outcome.Executed.class, writes.mapper())
                .submit(writes.batcher(), CommandBatcher.ROUTER, ApplicationMapper.updateAsOperator(group, request))
                .thenApply(this::done)
                .thenComposeAsync(done -> current("", group), work);
    }

    public CompletableFuture<Done> changeAsOperator(ChangeGroup request) {
        return CommandFuture.repeatable(Outcome.Executed.class, writes.mapper())
                .submit(
                        writes.batcher(),
                        CommandBatcher.ROUTER,
                        ApplicationMapper.changeAsOperator(request, config.limits()))
                .thenApply(this::done);
    }

    private Done done(Outcome.Executed executed) {
        return writes.mapper().response(executed.result()).getDone();
    }

    /** The outcome of a command can arrive before the applied state shows it. */
    private CompletableFuture<GroupInfo> current(String viewer, String group) {
        return reads.awaitReadIndex()
                .thenApplyAsync(
                        proven -> reads.read(view -> GroupHandler.info(writes, find(view, viewer, group))), work);
    }

    private static GroupView.Group find(StateView view, String viewer, String name) {
        return view.groups()
                .group(viewer, name)
                .filter(group -> !group.managedBy().isEmpty())
                .orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.NOT_MANAGED)));
    }
}
