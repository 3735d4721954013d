package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.SignInTables;
import io.peerlink.cli.transfer.links.AddressBook;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.SignInLink;
import io.peerlink.client.admin.SignIns;
import io.peerlink.text.EmailAddresses;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink admin sign-in-link}. */
@Command(
        name = "sign-in-link",
        header = "Create links that sign an issuer's users in.",
        description = {
            "A link is a single-use bearer credential. Without a subject or --all, it creates a new user.%n",
            "  peerlink admin sign-in-link --issuer community --all \\",
            "      --url https://chat.example.com --addresses slack.zip --file links.csv",
            "  peerlink admin sign-in-link --issuer community --all --addresses slack.zip --send"
        })
final class SignInLinkCommand implements Callable<Integer> {
    private static final int NEW_USERS_MAX = 1_000;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--issuer", required = true, paramLabel = "ISSUER", description = "its name in access.issuers")
    private String issuer = "";

    @Option(names = "--url", paramLabel = "URL", description = "the page that the links open; without a path, /chat/")
    private String url = "";

    @Option(names = "--ttl", paramLabel = "TIME", defaultValue = "7d", description = "validity (default: 7d)")
    private Duration ttl = Duration.ofDays(7);

    @Option(names = "--create", description = "first create the subjects that are not users yet")
    private boolean create;

    @Option(names = "--new-users", paramLabel = "N", description = "one link that creates up to N users (1 to 1,000)")
    private @Nullable Integer newUsers;

    @Option(
            names = "--send",
            description = "mail the links through the routers' relay; a repeat skips those that were sent")
    private boolean send;

    @Mixin
    private final AllLinksOptions all = new AllLinksOptions();

    @Parameters(
            paramLabel = "SUBJECT",
            description = "a user's name claim, such as its email address, or its peer name")
    private List<String> subjects = List.of();

    @Override
    public Integer call() throws IOException {
        requireOneForm();
        if (send) {
            return mail();
        }
        require(!url.isEmpty(), "Missing required option: '--url=URL'");
        SignInPage page = SignInPage.parse(url);
        if (page.exposed()) {
            System.err.println(
                    "warning: with http://, anyone on the network can read a link and sign in with it; use https://");
        }
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        SignIns signIns = options.operators().admin().signIns();
        if (all.chosen()) {
            all.write(
                    named -> signIns.peerNames(issuer, named),
                    page,
                    cursor -> signIns.createLinksForAll(issuer, cursor, ttl),
                    options.printer());
        } else if (subjects.isEmpty()) {
            forNewUsers(signIns, page, options.printer());
        } else {
            forSubjects(signIns, page, options.printer());
        }
        return ExitCode.OK.number();
    }

    private int mail() {
        require(url.isEmpty(), "--send takes no --url, because the links start with the routers' mail.url");
        require(all.chosen() || !subjects.isEmpty(), "--send needs --all, or email addresses as subjects");
        require(
                subjects.stream().allMatch(EmailAddresses::isAddress),
                "with --send, each SUBJECT must be an email address");
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        ClusterAdmin admin = options.operators().admin();
        Function<List<String>, Map<String, String>> peerNames =
                named -> admin.signIns().peerNames(issuer, named);
        if (create) {
            subjects.forEach(subject -> admin.governance().putUser(issuer, subject));
        }
        AddressBook book = all.chosen() ? all.recipients(peerNames) : AddressBook.of(subjects, peerNames);
        return new LinkMailing(options.printer())
                .send(book, (peer, address) -> admin.signIns().mailLink(issuer, peer, address, ttl));
    }

    private void requireOneForm() {
        require(
                Stream.of(!subjects.isEmpty(), all.chosen(), newUsers != null)
                                .filter(given -> given)
                                .count()
                        <= 1,
                "give only one of SUBJECT, --all and --new-users");
        all.requireConsistent();
        require(!issuer.isEmpty(), "--issuer is empty");
        require(subjects.stream().noneMatch(String::isBlank), "a SUBJECT is empty");
        require(!create || !subjects.isEmpty(), "--create needs a SUBJECT");
        require(
                newUsers == null || (newUsers >= 1 && newUsers <= NEW_USERS_MAX),
                "--new-users must be from 1 to 1,000");
    }

    private void require(boolean condition, String fault) {
        if (!condition) {
            throw new ParameterException(Objects.requireNonNull(spec).commandLine(), fault);
        }
    }

    private void forNewUsers(SignIns signIns, SignInPage page, Printer printer) {
        int uses = Objects.requireNonNullElse(newUsers, 1);
        SignInLink.Created link = signIns.createLinkForNewUsers(issuer, uses, ttl);
        print(List.of(""), List.of(link), page, printer);
        System.err.println(
                newUsers == null
                        ? "note: no subject was given, so this link creates one NEW user; to sign in an existing user, name its subject"
                        : "note: this link creates " + (uses == 1 ? "one new user" : "up to " + uses + " new users"));
        noteExpiry(link, printer);
    }

    private void forSubjects(SignIns signIns, SignInPage page, Printer printer) {
        for (int from = 0; from < subjects.size(); from += SignIns.LINKS_PER_CALL_MAX) {
            List<String> batch = subjects.subList(from, Math.min(subjects.size(), from + SignIns.LINKS_PER_CALL_MAX));
            List<SignInLink.Created> links = createLinks(signIns, batch);
            print(batch, links, page, printer);
            if (from == 0) {
                noteExpiry(links.get(0), printer);
            }
        }
    }

    private List<SignInLink.Created> createLinks(SignIns signIns, List<String> batch) {
        if (create) {
            return signIns.createUsersAndLinks(issuer, batch, ttl);
        }
        try {
            return signIns.createLinks(issuer, batch, ttl);
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.UNKNOWN_NAME) {
                throw e;
            }
            throw new CliException(
                    ExitCode.of(e.code()),
                    e.code().name(),
                    String.valueOf(e.getMessage()),
                    e.hint() + "; --create adds a user that does not exist yet");
        }
    }

    private static void print(List<String> subjects, List<SignInLink.Created> links, SignInPage page, Printer printer) {
        printer.print(SignInTables.created(subjects, links, page.url(), printer.format()));
    }

    private static void noteExpiry(SignInLink.Created link, Printer printer) {
        if (printer.format() != OutputFormat.JSON) {
            System.err.println("note: good until " + link.info().expiresAt());
        }
    }
}
