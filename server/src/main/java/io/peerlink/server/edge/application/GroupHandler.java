package io.peerlink.server.edge.application;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetGroupRequest;
import io.peerlink.protocol.v1.GroupInfo;
import io.peerlink.protocol.v1.GroupRole;
import io.peerlink.protocol.v1.ListPublicGroupsRequest;
import io.peerlink.protocol.v1.ListPublicGroupsResponse;
import io.peerlink.protocol.v1.UpdateGroupRequest;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.GroupView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Serves the {@code Groups} service. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class GroupHandler {
    /** Starts the cursor of a list by size. No name starts with it. */
    private static final String BY_SIZE = "_";

    private final WritePath writes;
    private final LinearizableReads reads;
    private final Set<String> isolated;
    private final Executor work;

    public GroupHandler(WritePath writes, LinearizableReads reads, Set<String> isolated, Executor work) {
        this.isolated = isolated;
        this.writes = writes;
        this.reads = reads;
        this.work = work;
    }

    public GroupInfo getGroup(Principal caller, StateView view, GetGroupRequest request) {
        GroupView.Group group = find(caller, view, Names.require(request.getGroup()));
        if (group.isPrivate() && group.membership().isEmpty()) {
            throw new RouterException(ErrorMapper.error(Rejection.NOT_A_MEMBER));
        }
        return info(writes, group);
    }

    public ListPublicGroupsResponse listPublicGroups(
            Principal caller, StateView view, ListPublicGroupsRequest request) {
        String after = request.getAfter();
        int size = Pages.size(request.getPageSize());
        // A list that began by name during an upgrade continues in that order.
        if (request.getLargestFirst() && (after.isEmpty() || after.startsWith(BY_SIZE))) {
            ByteString position = PageCursors.decode(after.isEmpty() ? "" : after.substring(BY_SIZE.length()));
            GroupView.LargestPage page = view.groups()
                    .largestPublicGroups(caller.peer(), isolated, position, size)
                    .orElse(null);
            if (page != null) {
                return page(page.groups(), page.next().isEmpty() ? "" : BY_SIZE + PageCursors.encode(page.next()));
            }
        }
        GroupView.GroupPage page =
                view.groups().publicGroups(caller.peer(), isolated, after.isEmpty() ? "" : Names.require(after), size);
        return page(page.groups(), page.nextAfter());
    }

    private ListPublicGroupsResponse page(List<GroupView.Group> groups, String cursor) {
        return ListPublicGroupsResponse.newBuilder()
                .addAllGroups(groups.stream().map(group -> info(writes, group)).toList())
                .setCursor(cursor)
                .build();
    }

    public CompletableFuture<GroupInfo> update(Principal caller, UpdateGroupRequest request) {
        String peer = caller.peer();
        if (!writes.mapper().rooms().standInFor(caller)) {
            Permissions.require(caller, Scope.MANAGE);
        }
        String group = Names.require(request.getGroup());
        writes.admission().admit(peer, 0, 1);
        writes.mapper().chat().requireValid(request.getTitle(), request.getTopic(), request.getRetentionMs());
        return CommandFuture.repeatable(Outcome.Executed.class, writes.mapper())
                .submit(writes.batcher(), peer, ApplicationMapper.updateGroup(caller, group, request))
                .thenApply(executed -> writes.mapper().response(executed.result()))
                .thenComposeAsync(done -> reads.awaitReadIndex(), work)
                .thenApplyAsync(proven -> reads.read(view -> info(writes, find(caller, view, group))), work);
    }

    private GroupView.Group find(Principal caller, StateView view, String name) {
        return view.groups()
                .group(caller.peer(), name)
                .filter(_ -> !view.isolation(isolated).hidesGroup(name, caller.peer()))
                .orElseThrow(() ->
                        new RouterException(ErrorCode.UNKNOWN_NAME, "no group has this name", "check the spelling"));
    }

    static GroupInfo info(WritePath writes, GroupView.Group group) {
        GroupInfo.Builder info = GroupInfo.newBuilder()
                .setGroup(group.name())
                .setPrivate(group.isPrivate())
                .setSharedHistory(group.sharedHistory())
                .setAnnouncements(group.announcements())
                .setMembers(group.members())
                .setTitle(group.title())
                .setTopic(group.topic())
                .setManagedBy(group.managedBy())
                .setChannel(group.channel())
                .setPair(group.pair())
                .addAllPairUsers(group.pairUsers())
                .setRetentionMs(writes.mapper().chat().retention().ofGroup(group.retentionMs()))
                .setVisibleAfter(group.visibleAfter())
                .setRevision(revision(group));
        group.membership()
                .ifPresent(own -> info.setRole(GroupRole.valueOf(own.role().name())));
        return info.build();
    }

    /** Returns a digest of everything that the viewer sees of the group. */
    public static String revision(GroupView.Group group) {
        return Hashing.farmHashFingerprint64()
                .hashUnencodedChars(group.toString())
                .toString();
    }
}
