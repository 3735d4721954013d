package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.files.OwnerOnly;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.SignInTables;
import io.peerlink.cli.output.StandardStreams;
import io.peerlink.cli.transfer.links.AddressBook;
import io.peerlink.cli.transfer.links.LinkCsv;
import io.peerlink.client.Page;
import io.peerlink.client.admin.SignInLink;
import io.peerlink.client.home.FileReplacement;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The form of {@code peerlink admin sign-in-link} with {@code --all}. It holds one page of links in memory at a time. */
final class AllLinksOptions {
    @Option(names = "--all", description = "write a CSV file with a link for each user")
    private boolean all;

    @Option(
            names = "--addresses",
            paramLabel = "FILE",
            description =
                    "fill the column email from a Slack export, an import file, or a file with one address per line")
    private @Nullable Path addresses;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "write to this new file, which only you can read (default: standard output)")
    private @Nullable Path file;

    @Option(names = "--force", description = "replace the file if it exists")
    private boolean force;

    private long users;
    private long withoutAddress;

    private interface Sink {
        void accept(List<SignInLink.Created> links) throws IOException;
    }

    boolean chosen() {
        return all;
    }

    /** Reads the users to whom {@code --send} mails a link. */
    AddressBook recipients(Function<List<String>, Map<String, String>> peerNames) {
        if (addresses == null || file != null) {
            throw new IllegalArgumentException("--all --send needs --addresses, and takes no --file");
        }
        return AddressBook.read(addresses, peerNames);
    }

    void requireConsistent() {
        if (!all && (addresses != null || file != null)) {
            throw new IllegalArgumentException("--addresses and --file need --all");
        }
        if (force && file == null) {
            throw new IllegalArgumentException("--force needs --file");
        }
    }

    /**
     * @param peerNames as in {@link AddressBook#read}
     * @param pages creates the links of the page at a cursor
     */
    void write(
            Function<List<String>, Map<String, String>> peerNames,
            SignInPage page,
            Function<String, Page<SignInLink.Created>> pages,
            Printer printer)
            throws IOException {
        AddressBook book = addresses == null ? AddressBook.empty() : AddressBook.read(addresses, peerNames);
        LinkCsv csv = new LinkCsv(page.url(), book);
        if (file != null) {
            writeFile(file, out -> forEachPage(pages, book, links -> csv.append(links, out)));
        } else {
            forEachPage(pages, book, links -> {
                if (printer.format() == OutputFormat.JSON) {
                    printer.print(SignInTables.mailing(links, page.url(), book::addressOf));
                } else {
                    csv.append(links, System.out);
                }
                StandardStreams.requireOutput("repeat the command, which creates new links");
            });
        }
        report();
    }

    private void forEachPage(Function<String, Page<SignInLink.Created>> pages, AddressBook book, Sink sink)
            throws IOException {
        String cursor = "";
        do {
            Page<SignInLink.Created> page = pages.apply(cursor);
            sink.accept(page.items());
            users += page.items().size();
            withoutAddress += page.items().stream()
                    .filter(link -> link.info().peer().flatMap(book::addressOf).isEmpty())
                    .count();
            cursor = page.cursor();
        } while (!cursor.isEmpty());
    }

    /** The temporary file exists before the first link does, so an unusable path creates no link. */
    private void writeFile(Path path, FileReplacement.Content content) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            requireReplaceable(path);
        }
        try {
            FileReplacement.replace(path, content, OwnerOnly.fileAttributes(path));
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw unwritable(path, "the folder does not exist or is not writable");
        }
    }

    private void requireReplaceable(Path path) throws IOException {
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            throw unwritable(path, "it is not a regular file");
        }
        if (addresses != null && Files.isSameFile(path, addresses)) {
            throw unwritable(path, "it is the file of addresses");
        }
        if (!force) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    path + " already exists",
                    "add --force to replace it; its links stay valid until you revoke them");
        }
    }

    private static CliException unwritable(Path path, String cause) {
        return new CliException(
                ExitCode.USAGE, "USAGE", "cannot write " + path + ": " + cause, "give --file another path");
    }

    private void report() {
        System.err.println("note: created " + count(users, "link") + "; treat each like a password");
        if (addresses == null) {
            System.err.println(
                    "hint: the column email is empty, because the routers reveal no addresses; add --addresses FILE"
                            + " with a Slack export, an import file, or one address per line");
        } else if (withoutAddress > 0) {
            System.err.println(
                    "warning: " + count(withoutAddress, "user") + " without an address in the file of addresses");
        }
    }

    private static String count(long number, String what) {
        return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
    }
}
