package io.peerlink.cli.command.peer;

import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.GroupChange;
import io.peerlink.client.GroupRole;
import io.peerlink.client.ManagedGroup;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink group}. */
@Command(name = "group", header = "Create, join, leave, list and manage groups.")
public final class GroupCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "group needs a command; see peerlink group --help");
    }

    @Command(header = "Create a group with yourself as its first member and owner.")
    int create(
            @Parameters(paramLabel = "GROUP") String group,
            @Option(names = "--private", description = "only invited peers may join") boolean closed)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            var change = task.await(
                    closed
                            ? task.client().createPrivateGroup(group)
                            : task.client().createGroup(group));
            task.printer().print(new OutputEvent.GroupCreated(change.group()));
        });
    }

    @Command(header = "Join a group and receive its future messages.")
    int join(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return PeerTask.run(spec(), task -> {
            var change = task.await(task.client().joinGroup(group));
            task.printer().print(new OutputEvent.Joined(change.group()));
        });
    }

    @Command(header = "Leave a group. Messages you have not yet received from it are dropped.")
    int leave(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return PeerTask.run(spec(), task -> {
            var change = task.await(task.client().leaveGroup(group));
            task.printer().print(new OutputEvent.Left(change.group()));
        });
    }

    @Command(name = "ls", header = "List the groups you are a member of.")
    int list() throws Exception {
        return PeerTask.run(spec(), task -> {
            task.printer().print(ResultTables.groups(task.await(task.client().groups())));
        });
    }

    @Command(header = "List the members of one of your groups.")
    int members(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return PeerTask.run(spec(), task -> {
            task.printer().print(ResultTables.members(task.await(task.client().members(group))));
        });
    }

    @Command(header = "Invite a peer to a group.")
    int invite(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage("Invited", group, peer, managed -> managed.invite(peer));
    }

    @Command(header = "List your pending invitations; \"leave\" declines one.")
    int invitations() throws Exception {
        return PeerTask.run(spec(), task -> {
            task.printer()
                    .print(ResultTables.invitations(task.await(task.client().invitations())));
        });
    }

    @Command(header = "Remove a member or withdraw an invitation.")
    int remove(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage("Removed", group, peer, managed -> managed.remove(peer));
    }

    @Command(header = "Remove a peer and prevent it from rejoining.")
    int ban(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage("Banned", group, peer, managed -> managed.ban(peer));
    }

    @Command(header = "Lift a peer's ban.")
    int unban(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage("Unbanned", group, peer, managed -> managed.unban(peer));
    }

    @Command(header = "Set a member's role: reader, member, admin or owner.")
    int role(
            @Parameters(paramLabel = "GROUP") String group,
            @Parameters(paramLabel = "PEER") String peer,
            @Parameters(paramLabel = "ROLE") GroupRole role)
            throws Exception {
        return manage(
                "Made " + role.name().toLowerCase(Locale.ROOT), group, peer, managed -> managed.setRole(peer, role));
    }

    @Command(header = "Make another member an owner and yourself an admin.")
    int transfer(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage("Made owner", group, peer, managed -> managed.handOver(peer));
    }

    @Command(header = "Delete a group. Sent messages are still delivered; the name stays reserved.")
    int delete(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return manage("Deleted", group, "", ManagedGroup::delete);
    }

    private int manage(
            String done, String group, String peer, Function<ManagedGroup, CompletableFuture<GroupChange>> change)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            var changed = task.await(change.apply(task.client().manage(group)));
            task.printer().print(new OutputEvent.Changed(done, peer.toLowerCase(Locale.ROOT), changed.group()));
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
