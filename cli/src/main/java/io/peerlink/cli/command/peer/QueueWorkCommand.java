package io.peerlink.cli.command.peer;

import io.peerlink.cli.exec.ExecOptions;
import io.peerlink.cli.exec.HandlerErrors;
import io.peerlink.cli.exec.JobRunner;
import io.peerlink.cli.exec.Program;
import io.peerlink.cli.exec.StopSignal;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.WorkOptions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink queue work}. */
@Command(
        name = "work",
        header = "Run a program for each job of a queue that you have joined.",
        description = {
            ExecOptions.HELP,
            "On SIGTERM or Ctrl-C, the command takes no more jobs and waits for the running programs. A second",
            "signal stops them and returns their jobs. A program whose lease is lost is stopped too.%n",
            "  peerlink --id w1 queue work thumbnails --exec ./resize.sh -- --width 200"
        })
final class QueueWorkCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", paramLabel = "QUEUE")
    private String queue = "";

    @Parameters(index = "1..*", paramLabel = "ARG", description = "arguments for the program, after --")
    private List<String> arguments = List.of();

    @Mixin
    private final ExecOptions exec = new ExecOptions();

    @Option(names = "--concurrency", paramLabel = "N", description = "run up to N programs at once (default: 1)")
    private int concurrency = 1;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            description = "exit after N runs, including failed ones (default: no limit)")
    private @Nullable Long count;

    @Option(names = "--instance", paramLabel = "LABEL", description = "identify this replica in a job's trace")
    private String instance = "";

    @Override
    public Integer call() throws Exception {
        if (count != null && count < 1) {
            throw new IllegalArgumentException("--count must be at least 1");
        }
        CommandSpec command = Objects.requireNonNull(spec);
        WorkOptions options =
                WorkOptions.defaults().withConcurrency(concurrency).withInstance(instance);
        Program program = exec.program(arguments, CommonOptions.of(command).format())
                .orElseThrow(() -> new IllegalArgumentException("queue work needs --exec PROGRAM"));
        StopSignal stop = StopSignal.installForPrograms();
        return PeerTask.serve(command, builder -> builder.errorListener(new HandlerErrors()), stop.first(), task -> {
            try (JobRunner runner = new JobRunner(program, task.printer(), stop)) {
                CompletableFuture<Void> ended = runner.start(task.client().queue(queue), options, count);
                task.awaitUnlessRefused(
                        CompletableFuture.anyOf(ended, stop.first()).thenApply(first -> null));
            }
        });
    }
}
