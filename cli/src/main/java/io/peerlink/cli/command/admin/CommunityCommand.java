package io.peerlink.cli.command.admin;

import io.peerlink.cli.connect.OperatorClients;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink community}. */
@Command(name = "community", header = "Set up the chat app for a community on one machine.")
public final class CommunityCommand implements Runnable {
    private static final String DEFAULT_OPERATOR = "admin";

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(), "community needs a command: init or renew");
    }

    @Command(
            header = "Write the configuration of a community's router, proxy and service.",
            description = {
                "It also creates the key of the operator that --operator names, or of the operator admin.",
                "It never replaces a file. docs/community.md has the next steps."
            })
    int init(
            @Parameters(paramLabel = "DIR", description = "for the configuration, the data and the backups")
                    Path directory,
            @Option(
                            names = "--url",
                            required = true,
                            paramLabel = "URL",
                            description = "the address that members open, such as https://chat.example.com")
                    String url,
            @ArgGroup(exclusive = false) @Nullable MailOptions mail)
            throws IOException {
        CommunityFiles files = files(directory, url);
        files.requireNew();
        String named =
                CommonOptions.of(Objects.requireNonNull(spec)).operators().operator();
        Identity operator =
                Identity.loadOrCreate(OperatorClients.keyDirectory(), named.isEmpty() ? DEFAULT_OPERATOR : named);
        files.write(operator, mail);
        System.out.println("Created the community. Its operator is " + operator.name() + ".");
        warnIfRoot();
        return ExitCode.OK.number();
    }

    @Command(
            header = "Write a community's Caddyfile and peerlink.service again.",
            description = {
                "Run it as the router's user, after an upgrade or a move of DIR or of the distribution, and install both",
                "files again. It changes no other file."
            })
    int renew(
            @Parameters(paramLabel = "DIR", description = "the directory with router.conf") Path directory,
            @Option(
                            names = "--url",
                            required = true,
                            paramLabel = "URL",
                            description = "the address that members open, such as https://chat.example.com")
                    String url)
            throws IOException {
        files(directory, url).renew();
        System.out.println("Wrote Caddyfile and peerlink.service.");
        warnIfRoot();
        return ExitCode.OK.number();
    }

    private static CommunityFiles files(Path directory, String url) {
        return new CommunityFiles(directory, site(url), LocalCluster.home(), OperatorClients.keyDirectory());
    }

    private static void warnIfRoot() {
        if ("root".equals(System.getProperty("user.name"))) {
            System.err.println(
                    "warning: the service will run as root; set up the community as an ordinary user instead");
        }
    }

    /** Returns the URL of the chat app. */
    static URI site(String url) {
        SignInPage page = SignInPage.parse(url);
        URI site = URI.create(page.url());
        if (page.exposed()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "with http://, anyone on the network can read your members' messages and sign-ins",
                    "start --url with https://");
        }
        if (!site.getPath().matches("/chat/?") || site.getQuery() != null) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "--url must not have a path or a query",
                    "give the chat a host name of its own, such as https://chat.example.com");
        }
        return site;
    }
}
