package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.EndToEnd;
import io.peerlink.cli.connect.KeyPublication;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink register}. */
@Command(
        name = "register",
        header = "Register a peer name.",
        description = {
            "Generates a key if the name has none on this machine (in $XDG_DATA_HOME/peerlink/keys, readable only by",
            "you) and registers the name with it. Registering again with the same key succeeds. A name that is",
            "registered with another key is rejected."
        })
public final class RegisterCommand implements Callable<Integer> {
    private static final int CODE_BYTES_MAX = 1024;
    /** Blanks, line ends and quotes that were copied with a code. A code contains none of them. */
    private static final Pattern AROUND_CODE = Pattern.compile("[\\p{Z}\\p{C}\\p{Pi}\\p{Pf}„\"'`]");

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "the name, if not given by --id")
    private @Nullable String name;

    @Option(
            names = "--invite",
            paramLabel = "CODE",
            defaultValue = "${PEERLINK_INVITE:-}",
            description = "invite code from an operator, if the cluster requires one (env PEERLINK_INVITE)")
    private String invite = "";

    @Option(
            names = "--invite-file",
            paramLabel = "FILE",
            description = "read the invite code from a file, to keep it out of ps; - for standard input")
    private String inviteFile = "";

    @Option(
            names = "--new-key",
            description = "replace the local key with a new one (for a name that an operator locked)")
    private boolean newKey;

    @Override
    public Integer call() throws Exception {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        String who = name == null ? options.peers().requireId() : name;
        // Read the code first, so that an unreadable file leaves no new key behind.
        String code = AROUND_CODE.matcher(code()).replaceAll("");
        Path directory = Identity.defaultDirectory();
        ClientBuilder peer = newKey
                ? options.peers()
                        .peer(Identity.loadOrCreateNext(directory, who))
                        .registerIfUnknown(true)
                : options.peers().newPeer(who);
        try (PeerLinkClient client = EndToEnd.enable(peer.inviteCode(code))
                .requestTimeout(options.timeout())
                .build()) {
            client.connect();
            if (newKey) {
                Identity.adoptNext(directory, who);
            }
            // Other peers can then send encrypted messages as soon as the command returns.
            KeyPublication.await(client, options.timeout());
            options.printer().print(new OutputEvent.Registered(client.name()));
        }
        return ExitCode.OK.number();
    }

    private String code() {
        if (inviteFile.isEmpty()) {
            return invite;
        }
        try (InputStream in = inviteFile.equals("-") ? System.in : Files.newInputStream(Path.of(inviteFile))) {
            UserText text = UserText.decode(in.readNBytes(CODE_BYTES_MAX));
            if (text.malformedLine().isPresent()) {
                String where = inviteFile + ": line " + text.malformedLine().getAsInt();
                throw new CliException(ExitCode.USAGE, "USAGE", where + " " + text.notValid(), "save it as UTF-8");
            }
            return text.content();
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "USAGE", "cannot read the invite code from " + inviteFile, "");
        }
    }
}
