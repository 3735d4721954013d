package io.peerlink.cli.bench.load;

import io.peerlink.client.PeerLinkClient;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code peerlink bench scatter}. */
@Command(
        name = "scatter",
        header = "Measure sends to many offline peers.",
        description = {
            "Starts a temporary three-router cluster unless --servers is given. One sender writes to the recipients",
            "in turn. A message is outstanding until it is acknowledged. The run fails unless each conversation ends",
            "at the sequence of its last acknowledged message. The messages stay pending until they expire."
        })
public final class ScatterCommand extends WindowedLoadCommand {
    @Option(names = "--recipients", paramLabel = "N", description = "number of offline peers (default: 2000)")
    private int recipients = 2_000;

    @Override
    void validate() {
        super.validate();
        requireRange("--recipients", recipients, 1, 1_000_000);
    }

    @Override
    Measurement measure(BenchPeers peers, Consumer<String> progress) throws InterruptedException {
        progress.accept("registering " + recipients + " recipients");
        peers.connectEach(recipients, PeerLinkClient::close);
        try (PeerLinkClient sender = peers.connect("sender")) {
            return new ScatterBench(sender, peers.names(recipients), plan()).run(progress);
        }
    }
}
