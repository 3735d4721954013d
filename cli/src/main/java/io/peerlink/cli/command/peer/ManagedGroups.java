package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.ApplicationTables;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.GroupSettings;
import io.peerlink.client.PutGroupResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** The forms of {@code peerlink group} with {@code --issuer}, for a back end and for an operator. */
final class ManagedGroups {
    private ManagedGroups() {}

    static int put(CommandSpec spec, String issuer, String group, List<String> members, GroupSettings settings)
            throws Exception {
        return OperatorTask.runEither(
                spec,
                operator -> report(
                        operator.printer(), operator.governance().putGroup(issuer, group, members, settings), members),
                task -> report(
                        task.printer(),
                        task.await(task.client().backEnd(issuer).putGroup(group, members, settings)),
                        members));
    }

    /** Fails with the reason of the first skipped member, so that a script notices an incomplete group. */
    private static void report(Printer printer, PutGroupResult result, List<String> members) {
        printer.print(ApplicationTables.putGroup(result, printer.format()));
        Map<String, ErrorCode> skipped = result.skipped();
        List<String> names =
                members.stream().distinct().filter(skipped::containsKey).toList();
        if (!names.isEmpty()) {
            ErrorCode code = Objects.requireNonNull(skipped.get(names.get(0)));
            throw new CliException(
                    ExitCode.of(code),
                    code.name(),
                    names.stream()
                            .map(name -> name + " (" + skipped.get(name) + ")")
                            .collect(Collectors.joining(", ", "not added: ", "")),
                    "a member must be an existing user of the issuer, and not banned; the command is safe to repeat");
        }
    }

    static void list(OperatorTask operator, String issuer, ListOptions list) throws InterruptedException {
        list.<GroupInfo>print(
                operator.printer(),
                (cursor, size) -> operator.governance().groups(issuer, cursor, size),
                groups -> ApplicationTables.managedGroups(
                        groups, operator.printer().format()));
    }

    static void list(PeerTask task, String issuer, ListOptions list) throws InterruptedException {
        task.print(
                list,
                task.client().backEnd(issuer)::groups,
                groups -> ApplicationTables.managedGroups(groups, task.printer().format()));
    }
}
