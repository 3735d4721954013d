package io.peerlink.cli.command.peer;

import io.peerlink.cli.CommonOptions;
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
            "A peer's key is remembered when it is met first (known_peers, beside your keys). From then on another one is refused",
            "until you accept it. Compare the safety number with the peer by another way: if it is the same on both sides, nobody is",
            "in between. Then accept the fingerprint that was shown with it, also before the first message.%n",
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

    @Command(header = "Show a peer's key, what is remembered of it, and the safety number to compare.")
    int show(@Parameters(paramLabel = "PEER") String peer) throws Exception {
        return PeerTask.run(spec(), CommonOptions::visiting, task -> {
            PeerKeys keys = task.await(task.client().keys(peer));
            task.printer().print(ResultTables.keys(keys, task.printer().format()));
        });
    }

    @Command(header = "From now on this key of a peer counts. Refused if the routers show another one by now.")
    int accept(
            @Parameters(index = "0", paramLabel = "PEER") String peer,
            @Parameters(index = "1", paramLabel = "FINGERPRINT", description = "as keys show showed it")
                    String fingerprint)
            throws Exception {
        return PeerTask.run(spec(), CommonOptions::visiting, task -> {
            PeerKeys accepted = task.await(task.client().acceptKeys(peer, fingerprint));
            task.printer().print(new OutputEvent.KeyAccepted(accepted.peer(), accepted.fingerprint()));
        });
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
