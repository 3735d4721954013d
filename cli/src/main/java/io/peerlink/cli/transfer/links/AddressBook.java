package io.peerlink.cli.transfer.links;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.InvalidLine;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.cli.transfer.file.TextLines;
import io.peerlink.cli.transfer.slack.SlackAddresses;
import io.peerlink.text.EmailAddresses;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The email addresses of an issuer's users, by peer name. The routers reveal no address, so the addresses come from a local file. */
public final class AddressBook {
    private static final byte[] ZIP = {'P', 'K', 3, 4};
    /** The signs of a list or a table, which a line with one address does not have. */
    private static final Pattern SEPARATOR = Pattern.compile("[,;<>\"\\p{Z}\\p{Cc}]");
    /** Enough of a file to recognize its format. */
    private static final int PEEK_BYTES = 1 << 20;

    private final Map<String, String> bySubject = new LinkedHashMap<>();
    private final Map<String, String> byName = new LinkedHashMap<>();

    private AddressBook() {}

    public static AddressBook empty() {
        return new AddressBook();
    }

    /** Finds the users whose subjects these addresses are. */
    public static AddressBook of(List<String> addresses, Function<List<String>, Map<String, String>> peerNames) {
        AddressBook book = new AddressBook();
        addresses.forEach(book::add);
        book.resolve(peerNames);
        return book;
    }

    /**
     * Reads a Slack export, a file for {@code peerlink import}, or a text file with one address per line.
     *
     * @param peerNames returns the peer name of each subject that names a user
     * @throws CliException if the file is unreadable or has no address
     */
    public static AddressBook read(Path path, Function<List<String>, Map<String, String>> peerNames) {
        AddressBook book = new AddressBook();
        try {
            if (Files.isDirectory(path)) {
                book.readSlack(path);
            } else {
                book.readFile(path);
            }
        } catch (FileNotFoundException e) {
            throw unusable("cannot read " + e.getMessage());
        } catch (IOException | UncheckedIOException | CliException e) {
            throw unusable("cannot use " + path + ": " + e.getMessage());
        }
        if (book.bySubject.isEmpty()) {
            throw unusable(path + " has no email address");
        }
        book.resolve(peerNames);
        return book;
    }

    /** Two users can differ only in case, so an exact spelling takes precedence over the lower case of another. */
    private void resolve(Function<List<String>, Map<String, String>> peerNames) {
        List<String> subjects = bySubject.keySet().stream()
                .sorted(Comparator.comparing(subject -> !subject.equals(EmailAddresses.lowerAscii(subject))))
                .toList();
        Map<String, String> names = peerNames.apply(subjects);
        subjects.stream()
                .filter(names::containsKey)
                .forEach(subject -> byName.putIfAbsent(names.get(subject), bySubject.get(subject)));
    }

    private static CliException unusable(String cause) {
        return new CliException(
                ExitCode.USAGE,
                "USAGE",
                cause,
                "--addresses takes a Slack export, an import file whose subjects are addresses, or one address per line;"
                        + " no link was created");
    }

    /** Opens the file once, because it may be a pipe. */
    private void readFile(Path path) throws IOException {
        try (InputStream input = new BufferedInputStream(new FileInputStream(path.toFile()))) {
            input.mark(PEEK_BYTES);
            byte[] start = input.readNBytes(PEEK_BYTES);
            input.reset();
            if (Arrays.equals(Arrays.copyOf(start, ZIP.length), ZIP)) {
                readSlack(path);
            } else if (isJson(start)) {
                readImport(input);
            } else {
                readLines(new TextLines(input));
            }
        }
    }

    private static boolean isJson(byte[] start) throws IOException {
        TextLines lines = new TextLines(new ByteArrayInputStream(start));
        if (lines.isArray()) {
            return true;
        }
        String line = lines.next();
        while (line != null && line.isBlank()) {
            line = lines.next();
        }
        return line != null && line.stripLeading().startsWith("{");
    }

    /** By default, the import uses the Slack user id as the subject. */
    private void readSlack(Path export) throws IOException {
        SlackAddresses.read(export, (id, address) -> {
            if (EmailAddresses.isAddress(address)) {
                bySubject.putIfAbsent(id, address);
                add(address);
            }
        });
    }

    private void readImport(InputStream input) throws IOException {
        try (ImportFile file = new ImportFile(new Progress(note -> {}, Duration.ofDays(1)))) {
            file.read(input);
            file.forEachUser(user -> {
                if (EmailAddresses.isAddress(user.value().user())) {
                    add(user.value().user());
                }
            });
        }
    }

    private void readLines(TextLines lines) throws IOException {
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                lines.requireDecoded(line);
                String address = line.strip();
                if (EmailAddresses.isAddress(address)
                        && !SEPARATOR.matcher(address).find()) {
                    add(address);
                } else if (!address.isEmpty()) {
                    throw new InvalidLine(InvalidLine.quote(address) + " is not one email address");
                }
            }
        } catch (InvalidLine e) {
            throw new IOException("line " + lines.number() + ": " + e.getMessage(), e);
        }
    }

    private void add(String address) {
        bySubject.putIfAbsent(address, address);
    }

    /** Returns the addresses by peer name. */
    public Map<String, String> byPeer() {
        return Collections.unmodifiableMap(byName);
    }

    /** Returns the addresses that belong to no user of the issuer. */
    public List<String> unmatchedAddresses() {
        Set<String> known =
                byName.values().stream().map(EmailAddresses::lowerAscii).collect(Collectors.toSet());
        return bySubject.values().stream()
                .distinct()
                .filter(address -> !known.contains(EmailAddresses.lowerAscii(address)))
                .toList();
    }

    public Optional<String> addressOf(String peer) {
        return Optional.ofNullable(byName.get(peer));
    }
}
