package io.peerlink.cli.transfer.links;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.cli.error.CliException;
import io.peerlink.text.EmailAddresses;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressBookTest {
    @TempDir
    private Path directory;

    @Test
    void aListMatchesTheExactSpellingBeforeTheLowerCase() throws IOException {
        Path list = Files.writeString(
                directory.resolve("list"),
                "Cat@Example.com\r\nCAT@example.com\r\n\r\n cat@example.com \r\nDan@Example.com\r\n\u212Aim@example.com",
                UTF_16);

        assertThat(addresses(list, "Cat@Example.com", "cat@example.com", "dan@example.com", "kim@example.com"))
                .containsExactly("Cat@Example.com", "cat@example.com", "Dan@Example.com", "");
    }

    @Test
    void aSlackExportMatchesUsersByIdAndByAddress() throws IOException {
        String users = """
                [{"id":"U01","profile":{"email":"Ann@example.com"}}, {"id":"U02","profile":{}}]""";
        Path folder = Files.createDirectory(directory.resolve("export"));
        Files.writeString(folder.resolve("users.json"), users);
        Path zip = directory.resolve("export.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("Team export/users.json"));
            out.write(users.getBytes(UTF_8));
        }

        for (Path export : List.of(folder, zip)) {
            assertThat(addresses(export, "U01", "ann@example.com", "U02"))
                    .containsExactly("Ann@example.com", "Ann@example.com", "");
        }
    }

    @Test
    void anImportFileAlsoGivesTheUsersWithoutALineOfTheirOwn() throws IOException {
        Path file = directory.resolve("import.jsonl.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write("""

                    {"type":"user","subject":"ann@example.com"}
                    {"type":"user","subject":"Bob"}
                    {"type":"member","group":"g","user":"cy@example.com"}
                    """.getBytes(UTF_8));
        }

        assertThat(addresses(file, "ann@example.com", "Bob", "cy@example.com"))
                .containsExactly("ann@example.com", "", "cy@example.com");
    }

    @Test
    void anUnusableFileIsAnErrorThatNamesTheCause() throws IOException {
        assertRefused(directory.resolve("missing"), "cannot read");
        assertRefused(directory, "it has no users.json");
        assertRefused(Files.writeString(directory.resolve("empty"), ""), "has no email address");
        assertRefused(
                Files.writeString(directory.resolve("table"), "ann@example.com\nBob,bob@example.com\n"),
                "line 2: \"Bob,bob@example.com\" is not one email address");
        assertRefused(Files.writeString(directory.resolve("json"), "{\"type\":\"user\"\n"), "line 1");
    }

    private static void assertRefused(Path path, String cause) {
        assertThatThrownBy(() -> AddressBook.read(path, AddressBookTest::names))
                .isInstanceOf(CliException.class)
                .hasMessageContaining(cause);
    }

    /** Plays routers on which one user has an address with capitals, and all others ignore the case. */
    private static Map<String, String> names(List<String> subjects) {
        return subjects.stream()
                .collect(Collectors.toMap(
                        subject -> subject,
                        subject -> "name of "
                                + (subject.contains("@") && !subject.equals("Cat@Example.com")
                                        ? EmailAddresses.lowerAscii(subject)
                                        : subject)));
    }

    private static List<String> addresses(Path path, String... subjects) {
        AddressBook book = AddressBook.read(path, AddressBookTest::names);
        return Stream.of(subjects)
                .map(subject -> book.addressOf("name of " + subject).orElse(""))
                .toList();
    }
}
