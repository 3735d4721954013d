package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.BackupInfo;
import io.peerlink.client.admin.ClusterAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster backup}. */
@Command(
        name = "backup",
        header = "Back up a running cluster to a local directory.",
        description = {
            "The backup is a consistent snapshot at one log index, with file checksums and a state digest, and is",
            "verified after writing. The leader confirms its leadership first, so the backup contains everything",
            "acknowledged before the command. A backup taken with --from may be stale; check its index. A directory",
            "without backup.json is not a complete backup."
        })
final class ClusterBackupCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "target directory; must be empty, and is created if missing")
    private Path directory = Path.of("");

    @Option(
            names = "--from",
            paramLabel = "ROUTER",
            description = "back up this router's state, which may be stale (default: the leader)")
    private @Nullable String router;

    @Override
    public Integer call() throws IOException {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        requireEmpty();
        ClusterAdmin admin = options.operators().admin();
        BackupInfo info = router == null
                ? admin.backup(directory)
                : admin.backupOf(
                        ClusterCheckpointCommand.choose(options, router).get(0).route(), directory);
        options.printer()
                .print(new Table(
                        List.of("router", "cluster", "term", "index", "files", "bytes", "digest", "holds"),
                        List.of(List.of(
                                info.routerId(),
                                info.clusterId(),
                                info.term(),
                                info.index(),
                                info.files().size(),
                                info.sizeBytes(),
                                info.digest(),
                                router == null
                                        ? "everything acknowledged before"
                                        : "what " + info.routerId() + " had applied, up to this index; it may lag"))));
        return ExitCode.OK.number();
    }

    private void requireEmpty() throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> children = Files.list(directory)) {
            if (children.findAny().isPresent()) {
                throw new CliException(
                        ExitCode.CONFLICT, "NOT_EMPTY", directory + " is not empty", "use a new or empty directory");
            }
        }
    }
}
