package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.ApplicationTables;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.GroupChange;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupRole;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.ManagedGroup;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Governance;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink group}. */
@Command(
        name = "group",
        header = "Create, join, leave, list and manage groups.",
        description =
                "An operator can run create, update, ls, members, remove, ban, unban, role and delete for managed groups.")
public final class GroupCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    enum History {
        JOINED,
        SHARED
    }

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "group needs a command; see peerlink group --help");
    }

    @Command(
            header = "Create a group with yourself as its first member and owner.",
            description = {
                "With --issuer, the issuer's back end or an operator creates a private managed group without joining it.",
                "If that group exists, the command only adds the members.%n",
                "  peerlink group create order-17 --issuer shop --member 42 --member 'auth0|64f1c2'"
            })
    int create(
            @Parameters(paramLabel = "GROUP") String group,
            @Option(names = "--private", description = "only invited peers may join") boolean closed,
            @Option(
                            names = "--history",
                            paramLabel = "joined|shared",
                            description = "shared lets members read messages from before they joined")
                    @Nullable History history,
            @Option(
                            names = "--channel",
                            description = "create a channel: no receipts, a shared history, and many members")
                    boolean channel,
            @Option(names = "--pair", description = "with --issuer: create a room for two, in which blocks apply")
                    boolean pair,
            @Option(names = "--announcements", description = "peers join as readers, and only admins see the members")
                    boolean announcements,
            @Option(names = "--title", paramLabel = "TEXT", defaultValue = "", description = "up to 100 characters")
                    String title,
            @Option(names = "--topic", paramLabel = "TEXT", defaultValue = "", description = "up to 250 characters")
                    String topic,
            @Mixin RetentionOption retention,
            @Option(names = "--issuer", paramLabel = "ISSUER", description = "the JWT issuer that manages the group")
                    @Nullable String issuer,
            @Option(
                            names = "--member",
                            paramLabel = "USER",
                            description = "with --issuer: a subject or a peer name; repeatable")
                    @Nullable List<String> members)
            throws Exception {
        if (pair && (issuer == null || channel)) {
            throw new ParameterException(spec().commandLine(), "--pair needs --issuer, and excludes --channel");
        }
        if (channel && history == History.JOINED) {
            throw new ParameterException(spec().commandLine(), "a channel always shares its history; omit --history");
        }
        GroupSettings kind = channel ? GroupSettings.none().asChannel() : GroupSettings.none();
        GroupSettings settings = retention
                .applyTo(pair ? kind.asPair() : kind)
                .withTitle(title)
                .withTopic(topic)
                .withPrivate(closed || issuer != null)
                .withSharedHistory(channel || history == History.SHARED)
                .withAnnouncements(announcements);
        if (issuer != null) {
            return ManagedGroups.put(spec(), issuer, group, members == null ? List.of() : members, settings);
        }
        if (members != null) {
            throw new ParameterException(
                    spec().commandLine(), "--member needs --issuer; for another group, use group invite");
        }
        return PeerTask.run(spec(), task -> {
            task.await(task.client().groupSettings().create(group, settings));
            task.printer().print(new OutputEvent.GroupCreated(group.toLowerCase(Locale.ROOT)));
        });
    }

    @Command(header = "Change a group's settings. History that becomes shared starts with the next message.")
    int update(
            @Parameters(paramLabel = "GROUP") String group,
            @Option(names = "--private", negatable = true, description = "only invited peers may join") @Nullable Boolean closed,
            @Option(
                            names = "--history",
                            paramLabel = "joined|shared",
                            description = "shared lets members read messages from before they joined")
                    @Nullable History history,
            @Option(
                            names = "--announcements",
                            negatable = true,
                            description = "peers join as readers, and only admins see the members")
                    @Nullable Boolean announcements,
            @Option(names = "--title", paramLabel = "TEXT", description = "up to 100 characters; empty removes it")
                    @Nullable String title,
            @Option(names = "--topic", paramLabel = "TEXT", description = "up to 250 characters; empty removes it")
                    @Nullable String topic,
            @Mixin RetentionOption retention)
            throws Exception {
        if (closed == null
                && history == null
                && announcements == null
                && title == null
                && topic == null
                && !retention.isGiven()) {
            throw new ParameterException(
                    spec().commandLine(), "update needs a setting; see peerlink group update --help");
        }
        GroupSettings access =
                closed == null ? GroupSettings.none() : GroupSettings.none().withPrivate(closed);
        GroupSettings shared = history == null ? access : access.withSharedHistory(history == History.SHARED);
        GroupSettings roles = announcements == null ? shared : shared.withAnnouncements(announcements);
        GroupSettings titled = title == null ? roles : roles.withTitle(title);
        GroupSettings settings = retention.applyTo(topic == null ? titled : titled.withTopic(topic));
        return OperatorTask.runEither(
                spec(),
                operator -> operator.printer()
                        .print(ApplicationTables.managedGroups(
                                List.of(operator.governance().updateGroup(group, settings)),
                                operator.printer().format())),
                task -> print(task, task.client().groupSettings().update(group, settings)));
    }

    @Command(header = "Show a group's settings, your role, and the issuer that manages it.")
    int info(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return PeerTask.run(
                spec(), task -> print(task, task.client().groupSettings().get(group)));
    }

    private static void print(PeerTask task, CompletableFuture<GroupInfo> group) throws InterruptedException {
        GroupInfo info = task.await(group);
        Optional<Duration> retention = task.await(task.client().groupSettings().retention(info.name()));
        task.printer()
                .print(ApplicationTables.group(info, retention, task.printer().format()));
    }

    @Command(name = "public", header = "List the groups that any peer can join.")
    int listPublic(@Mixin ListOptions list) throws Exception {
        return PeerTask.run(
                spec(),
                task -> task.print(
                        list,
                        task.client().groupSettings()::listPublic,
                        groups ->
                                ApplicationTables.groups(groups, task.printer().format())));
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

    @Command(
            name = "ls",
            header = "List the groups you are a member of.",
            description = "An operator lists the managed groups. --limit and --all apply only to managed groups.")
    int list(
            @Option(
                            names = "--issuer",
                            paramLabel = "ISSUER",
                            defaultValue = "",
                            description = "list this issuer's managed groups, as its back end or an operator")
                    String issuer,
            @Mixin ListOptions list)
            throws Exception {
        return OperatorTask.runEither(spec(), operator -> ManagedGroups.list(operator, issuer, list), task -> {
            if (issuer.isEmpty()) {
                task.printer()
                        .print(ResultTables.groups(task.await(task.client().groups())));
            } else {
                ManagedGroups.list(task, issuer, list);
            }
        });
    }

    @Command(header = "List the members of one of your groups.")
    int members(@Parameters(paramLabel = "GROUP") String group) throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> operator.printer()
                        .print(ResultTables.members(
                                operator.governance().members(group),
                                operator.printer().format())),
                task -> {
                    task.printer()
                            .print(ResultTables.members(
                                    task.await(task.client().members(group)),
                                    task.printer().format()));
                });
    }

    @Command(header = "Invite a peer to a group.")
    int invite(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage(EventType.INVITED, group, peer, managed -> managed.invite(peer));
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
        return manage(EventType.REMOVED, group, peer, managed -> managed.remove(peer), any -> any.remove(group, peer));
    }

    @Command(header = "Remove a peer and prevent it from rejoining.")
    int ban(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage(EventType.BANNED, group, peer, managed -> managed.ban(peer), any -> any.ban(group, peer));
    }

    @Command(header = "Lift a peer's ban.")
    int unban(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage(EventType.UNBANNED, group, peer, managed -> managed.unban(peer), any -> any.unban(group, peer));
    }

    @Command(header = "Set a member's role: reader, member, admin or owner.")
    int role(
            @Parameters(paramLabel = "GROUP") String group,
            @Parameters(paramLabel = "PEER") String peer,
            @Parameters(paramLabel = "ROLE") GroupRole role,
            @Option(
                            names = "--issuer",
                            paramLabel = "ISSUER",
                            description = "for an operator: PEER is a subject of this issuer, such as an email address")
                    @Nullable String issuer)
            throws Exception {
        if (issuer != null) {
            CommonOptions options = CommonOptions.of(spec());
            ClusterAdmin admin = options.operators().admin();
            String name = admin.signIns().peerName(issuer, peer);
            admin.governance().setRole(group, name, role);
            options.printer().print(changed(EventType.of(role), group, name));
            return ExitCode.OK.number();
        }
        return manage(
                EventType.of(role),
                group,
                peer,
                managed -> managed.setRole(peer, role),
                any -> any.setRole(group, peer, role));
    }

    @Command(header = "Make another member an owner and yourself an admin.")
    int transfer(@Parameters(paramLabel = "GROUP") String group, @Parameters(paramLabel = "PEER") String peer)
            throws Exception {
        return manage(EventType.MADE_OWNER, group, peer, managed -> managed.handOver(peer));
    }

    @Command(header = "Delete a group. Sent messages are still delivered; the name stays reserved.")
    int delete(
            @Parameters(paramLabel = "GROUP") String group,
            @Option(names = "--history", description = "also cancel the pending messages and delete the history")
                    boolean history)
            throws Exception {
        return history
                ? manage(
                        EventType.DELETED,
                        group,
                        "",
                        ManagedGroup::deleteWithHistory,
                        any -> any.deleteGroupWithHistory(group))
                : manage(EventType.DELETED, group, "", ManagedGroup::delete, any -> any.deleteGroup(group));
    }

    private int manage(
            EventType done, String group, String peer, Function<ManagedGroup, CompletableFuture<GroupChange>> change)
            throws Exception {
        return PeerTask.run(spec(), asPeer(done, group, peer, change));
    }

    /** Runs a change that an operator can also make in a managed group. */
    private int manage(
            EventType done,
            String group,
            String peer,
            Function<ManagedGroup, CompletableFuture<GroupChange>> change,
            Consumer<Governance> asOperator)
            throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> {
                    asOperator.accept(operator.governance());
                    operator.printer().print(changed(done, group, peer));
                },
                asPeer(done, group, peer, change));
    }

    private static PeerTask.Action asPeer(
            EventType done, String group, String peer, Function<ManagedGroup, CompletableFuture<GroupChange>> change) {
        return task -> {
            task.await(change.apply(task.client().manage(group)));
            task.printer().print(changed(done, group, peer));
        };
    }

    private static OutputEvent changed(EventType done, String group, String peer) {
        return new OutputEvent.Changed(done, peer.toLowerCase(Locale.ROOT), group.toLowerCase(Locale.ROOT));
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
