package io.peerlink.cli.bench.load;

import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code peerlink bench mesh}. */
@Command(
        name = "mesh",
        header = "Measure deliveries among many online peers.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. Each peer has its own connection.",
            "Each message goes from a random peer to another, and is outstanding until it is received. The peers",
            "confirm messages and receipts. The run fails unless every message is received once and in order."
        })
public final class MeshCommand extends WindowedLoadCommand {
    @Option(names = "--peers", paramLabel = "N", description = "number of online peers (default: 100)")
    private int count = 100;

    @Override
    void validate() {
        super.validate();
        requireRange("--peers", count, 2, 100_000);
    }

    @Override
    Measurement measure(BenchPeers peers, Consumer<String> progress) throws InterruptedException {
        try (MeshBench bench = new MeshBench(plan())) {
            progress.accept("connecting " + count + " peers");
            bench.connect(peers, count);
            return bench.run(progress);
        }
    }
}
