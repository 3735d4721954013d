package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.cli.connect.KeyPublication;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code peerlink rotate-key}. The command saves the new key before it sends it, and replaces the old key file only after the routers
 * accept it. After a crash in between, running the command again detects which key is valid and completes the rotation.
 */
@Command(
        name = "rotate-key",
        header = "Replace your identity key.",
        description = {
            "Generates a new key, authorises it with the old one, and replaces the key file. Your other sessions end",
            "with WRONG_KEY; copy the new key file to their machines. If the command is interrupted, run it again.",
            "Peers that pinned your old key cannot send you encrypted messages until they accept the new one, so",
            "notify them."
        })
public final class RotateKeyCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        String name = options.peers().requireId();
        Path directory = Identity.defaultDirectory();
        try {
            PeerTask.run(spec, task -> task.await(task.client().rotateKey(Identity.loadOrCreateNext(directory, name))));
        } catch (PeerLinkException e) {
            if (!Identity.existsNext(directory, name)) {
                throw e;
            }
            requireDone(e, () -> attach(options, Identity.loadOrCreateNext(directory, name)));
        }
        Identity.adoptNext(directory, name);
        publishKey(options, name);
        options.printer()
                .print(new OutputEvent.Changed(EventType.NEW_KEY_FOR, name.toLowerCase(java.util.Locale.ROOT), ""));
        return ExitCode.OK.number();
    }

    /** Publishes a new encryption key. The routers dropped the previous one, because the old identity key had signed it. */
    private static void publishKey(CommonOptions options, String name) {
        ClientBuilder peer = EndToEnd.enable(options.peers().existingPeer(name)).requestTimeout(options.timeout());
        try (PeerLinkClient client = peer.build()) {
            client.connect();
            KeyPublication.await(client, options.timeout());
        } catch (PeerLinkException e) {
            KeyPublication.note(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks whether the rotation took effect despite the failure, in an earlier run or with a lost response. If so, the new key can
     * attach.
     *
     * @throws PeerLinkException if it did not take effect, or if its outcome is unknown
     */
    static void requireDone(PeerLinkException failure, Runnable attachWithNext) {
        if (failure.code() != ErrorCode.WRONG_KEY && failure.code() != ErrorCode.OUTCOME_UNKNOWN) {
            throw failure;
        }
        try {
            attachWithNext.run();
        } catch (PeerLinkException e) {
            // If the check was inconclusive, keep OUTCOME_UNKNOWN: the rotation may have been applied.
            throw e.code() == ErrorCode.WRONG_KEY || failure.code() == ErrorCode.OUTCOME_UNKNOWN ? failure : e;
        }
    }

    private static void attach(CommonOptions options, Identity next) {
        try (PeerLinkClient client =
                options.peers().peer(next).registerIfUnknown(false).build()) {
            client.connect();
        }
    }
}
