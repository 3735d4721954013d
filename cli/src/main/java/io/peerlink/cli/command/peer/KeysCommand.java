package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.ResultTables;
import io.peerlink.client.PeerKeys;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink keys}. */
@Command(
        name = "keys",
        header = "Show and accept the keys of other peers, for end-to-end encryption.",
        description = {
            "A peer's key is pinned on first use, in the file known_peers next to your keys. A different key is",
            "rejected until you accept it. To verify a key, compare the safety number with the peer over another",
            "channel; if both match, there is no man in the middle. Then accept the fingerprint shown with it. You",
            "can also do this before the first message.%n",
            "  peerlink --id alice keys show bob",
            "  peerlink --id alice keys accept bob SHA256:..."
        })
public final class KeysCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "keys needs a command: show or accept");
    }

    @Command(header = "Show a peer's key, whether it is pinned, and the safety number.")
    int show(@Parameters(paramLabel = "PEER") String peer) throws Exception {
        return PeerTask.run(spec(), EndToEnd::enableVisiting, task -> {
            PeerKeys keys = task.await(task.client().keys(peer));
            task.printer().print(ResultTables.keys(keys, task.printer().format()));
        });
    }

    @Command(header = "Pin a peer's key. Fails if the routers now report a different key.")
    int accept(
            @Parameters(index = "0", paramLabel = "PEER") String peer,
            @Parameters(index = "1", paramLabel = "FINGERPRINT", description = "the fingerprint printed by keys show")
                    String fingerprint)
            throws Exception {
        return PeerTask.run(spec(), EndToEnd::enableVisiting, task -> {
            PeerKeys accepted = task.await(task.client().acceptKeys(peer, fingerprint));
            task.printer().print(new OutputEvent.KeyAccepted(accepted.peer(), accepted.fingerprint()));
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
