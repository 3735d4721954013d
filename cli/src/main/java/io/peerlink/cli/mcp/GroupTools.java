package io.peerlink.cli.mcp;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueInfo;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The tools for groups, and for the membership of queues. */
record GroupTools(PeerLinkClient client) {
    private static final int LIST_MAX = 200;

    List<Tool> tools() {
        Parameter name = Parameter.word("name", "The name of a group or a queue.");
        return List.of(
                Tool.query(
                        "groups",
                        "List your groups, your queues with their job counts, and your invitations.",
                        this::groups),
                Tool.query(
                        "members", "List the members of a group or queue that you have joined.", this::members, name),
                Tool.command(
                        "create_group",
                        "Create and join a public group. Each member receives every message that is sent to it.",
                        call -> new Fields()
                                .put(
                                        "created",
                                        call.await(client.createGroup(call.text("name")))
                                                .group()),
                        Parameter.word("name", "The new group's name.")),
                Tool.command(
                        "join_group",
                        "Join a group or a queue. Succeeds if you are already a member.",
                        this::join,
                        name),
                Tool.command(
                        "leave_group",
                        "Leave a group or a queue, or decline an invitation. The group's unconfirmed messages to you are dropped.",
                        call -> new Fields()
                                .put(
                                        "left",
                                        call.await(client.leaveGroup(call.text("name")))
                                                .group()),
                        name));
    }

    private Fields groups(ToolCall call) throws InterruptedException {
        Fields result = new Fields();
        putCapped(result, "groups", call.await(client.groups()));
        putCapped(
                result,
                "queues",
                call.await(client.queues()).stream().map(GroupTools::queue).toList());
        putCapped(
                result,
                "invitations",
                call.await(client.invitations()).stream()
                        .map(invitation ->
                                new Fields().put("name", invitation.group()).put("by", invitation.by()))
                        .toList());
        return result;
    }

    private Fields members(ToolCall call) throws InterruptedException {
        Fields result = new Fields();
        putCapped(
                result,
                "members",
                call.await(client.members(call.text("name"))).stream()
                        .map(member -> new Fields().put("name", member.peer()).put("role", member.role()))
                        .toList());
        return result;
    }

    private Fields join(ToolCall call) throws InterruptedException {
        String name = call.text("name");
        call.await(client.joinGroup(name)
                .exceptionallyCompose(failure -> isAlreadyAMember(failure)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure)));
        return new Fields().put("joined", name.toLowerCase(Locale.ROOT));
    }

    private static boolean isAlreadyAMember(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof PeerLinkException refusal && refusal.code() == ErrorCode.ALREADY_A_MEMBER;
    }

    private static Fields queue(QueueInfo queue) {
        return new Fields()
                .put("name", queue.name())
                .put("ready", queue.ready())
                .put("delayed", queue.delayed())
                .put("blocked", queue.blocked())
                .put("scheduled", queue.scheduled())
                .put("leased", queue.leased())
                .put("dead", queue.dead())
                .put("workers", queue.workers());
    }

    private static void putCapped(Fields result, String name, List<?> items) {
        result.put(name, items.subList(0, Math.min(LIST_MAX, items.size())))
                .putIf(items.size() > LIST_MAX, name + "_omitted", items.size() - LIST_MAX);
    }
}
