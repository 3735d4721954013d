package io.peerlink.cli.command.admin;

import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.ApplicationTables;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.UserRole;
import io.peerlink.client.admin.Governance;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code peerlink admin} for the users and the managed groups of JWT issuers. */
abstract class GovernanceCommands extends RecoveryCommands {
    private static final String BY_SUBJECT =
            "NAME is a subject of this issuer, not a peer name; an unknown user is created";

    @Command(
            header = "Suspend a user of a JWT issuer.",
            description = {
                "Ends its sessions, fails its schedules and refuses its credentials. Messages for it wait.",
                "Undo it with peerlink admin unsuspend."
            })
    void suspend(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--issuer", paramLabel = "ISSUER", description = BY_SUBJECT) @Nullable String issuer) {
        if (issuer == null) {
            governance().suspendPeer(name);
            print(EventType.SUSPENDED, name);
        } else {
            print(EventType.SUSPENDED, governance().suspendUser(issuer, name));
        }
    }

    @Command(header = "End a user's suspension. Its credentials work again.")
    void unsuspend(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--issuer", paramLabel = "ISSUER", description = BY_SUBJECT) @Nullable String issuer) {
        if (issuer == null) {
            governance().restorePeer(name);
            print(EventType.UNSUSPENDED, name);
        } else {
            print(EventType.UNSUSPENDED, governance().restoreUser(issuer, name));
        }
    }

    @Command(
            header = "Make a user of an issuer a guest or a member.",
            description = "A guest uses only the rooms to which it was added, and reaches only the peers in them.")
    void role(
            @Parameters(paramLabel = "NAME", description = "the user's subject or peer name") String name,
            @Parameters(paramLabel = "ROLE", description = "guest or member") UserRole role,
            @Option(names = "--issuer", required = true, paramLabel = "ISSUER", description = "the user's issuer")
                    String issuer) {
        // A mistyped address must not create a user.
        String peer = options().operators().admin().signIns().peerName(issuer, name);
        governance().setUserRole(issuer, peer, role);
        print(role == UserRole.GUEST ? EventType.MADE_GUEST : EventType.MADE_MEMBER, peer);
    }

    @Command(
            header = "List the managed groups of all issuers.",
            description = "Change them with peerlink group and --operator.")
    void groups(
            @Option(
                            names = "--issuer",
                            paramLabel = "ISSUER",
                            defaultValue = "",
                            description = "only this issuer's groups")
                    String issuer,
            @Mixin ListOptions list)
            throws InterruptedException {
        Printer printer = options().printer();
        Governance governance = governance();
        list.<GroupInfo>print(
                printer,
                (cursor, size) -> governance.groups(issuer, cursor, size),
                groups -> ApplicationTables.managedGroups(groups, printer.format()));
    }

    private void print(EventType done, String peer) {
        options().printer().print(new OutputEvent.Changed(done, peer.toLowerCase(Locale.ROOT), ""));
    }

    private Governance governance() {
        return options().operators().admin().governance();
    }
}
