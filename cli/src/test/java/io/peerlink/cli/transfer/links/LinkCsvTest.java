package io.peerlink.cli.transfer.links;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.admin.SignInLink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LinkCsvTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final LinkCsv csv = new LinkCsv("https://example.com/chat/", AddressBook.empty());

    @Test
    void pagesShareOneHeaderAndCellsAreQuoted() throws IOException {
        csv.append(List.of(), out);
        csv.append(List.of(link("zoe", "Zoë \"Z\" Li, 李")), out);
        csv.append(List.of(link("al", "Jean-Al")), out);

        assertThat(out.toString(UTF_8)).isEqualTo("""
                \ufeffemail,display_name,link,expires_at,name\r
                "","Zoë ""Z"" Li, 李","https://example.com/chat/#sign-in=s","2030-01-02T03:04:05Z","zoe"\r
                "","Jean-Al","https://example.com/chat/#sign-in=s","2030-01-02T03:04:05Z","al"\r
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\rx", " =1", "＝1"})
    void aDisplayNameThatStartsLikeAFormulaStaysText(String name) throws IOException {
        csv.append(List.of(link("ann", name)), out);

        assertThat(out.toString(UTF_8)).contains("\"\",\"'" + name + "\",");
    }

    @Test
    void aSpreadsheetThatSplitsAtSemicolonsFindsNoFormula() throws IOException {
        csv.append(List.of(link("ann", "a;=1;\"=2; b")), out);

        assertThat(out.toString(UTF_8)).contains(",\"a;'=1;'\"\"=2; b\",");
    }

    @Test
    void anAddressThatStartsLikeAFormulaStaysText(@TempDir Path directory) throws IOException {
        AddressBook book = AddressBook.read(
                Files.writeString(directory.resolve("a"), "=1+1@example.com"),
                subjects -> Map.of(subjects.getFirst(), "ann"));

        new LinkCsv("https://example.com/", book).append(List.of(link("ann", "")), out);

        assertThat(out.toString(UTF_8)).contains("\r\n\"'=1+1@example.com\",\"\",");
    }

    private static SignInLink.Created link(String peer, String displayName) {
        Instant expiry = Instant.parse("2030-01-02T03:04:05.678Z");
        return new SignInLink.Created(
                "s",
                new SignInLink(
                        "id", "club", Optional.of(peer), displayName, 1, Optional.empty(), Instant.EPOCH, expiry));
    }
}
