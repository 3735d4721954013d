package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.OperatorTables;
import io.peerlink.cli.output.ScheduleViews;
import io.peerlink.client.MessageId;
import io.peerlink.client.Page;
import io.peerlink.client.Schedule;
import io.peerlink.client.ScheduledJob;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink scheduled}. */
@Command(
        name = "scheduled",
        header = "List and cancel scheduled messages.",
        description = "Schedule a message with peerlink send --delay or --at.")
public final class ScheduledCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "scheduled needs a command: ls or cancel");
    }

    @Command(name = "ls", header = "List your pending schedules by conversation and due time.")
    int list(
            @Parameters(paramLabel = "PEER|GROUP", arity = "0..1", description = "only this conversation") @Nullable String name,
            @Option(names = "--failed", description = "list the schedules that failed instead") boolean failed,
            @Mixin ListOptions list)
            throws Exception {
        String conversation = name == null ? "" : name.replaceFirst("^#", "");
        return OperatorTask.runEither(
                spec(),
                operator -> listAll(operator, conversation, failed, list),
                task -> task.print(
                        list,
                        (cursor, limit) -> failed
                                ? task.client().schedules().listFailed(conversation, cursor, limit)
                                : task.client().schedules().list(conversation, cursor, limit),
                        page -> failed
                                ? ScheduleViews.failedSchedules(page)
                                : ScheduleViews.schedules(page, task.printer().format())));
    }

    private static void listAll(OperatorTask operator, String conversation, boolean failed, ListOptions list)
            throws InterruptedException {
        if (failed) {
            throw OperatorTask.needsPeer("--failed");
        }
        list.<ScheduledJob>print(
                operator.printer(),
                (cursor, limit) -> {
                    Page<ScheduledJob> page = operator.inspection().schedules(cursor, limit);
                    return new Page<>(
                            page.items().stream()
                                    .filter(each -> conversation.isEmpty()
                                            || each.schedule().conversation().equalsIgnoreCase(conversation))
                                    .toList(),
                            page.cursor());
                },
                page -> OperatorTables.schedules(page, operator.printer().format()));
    }

    @Command(header = "Cancel a schedule. Exits with 4 and the message's id if it was already sent.")
    int cancel(@Parameters(paramLabel = "SCHEDULE", description = "the number that send or ls printed") long id)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            Schedule schedule = task.await(task.client().schedules().cancel(id));
            if (schedule.message().isPresent()) {
                MessageId sent = schedule.message().get();
                throw new CliException(
                        ExitCode.CONFLICT,
                        "ALREADY_SENT",
                        "the message was already sent as " + sent,
                        "cancel it with: peerlink cancel " + sent);
            }
            task.printer().print(ScheduleViews.ended(schedule));
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
