package io.peerlink.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that common encodings and typing mistakes yield either the intended values or an error with the cause and the line. */
final class ConfigTextTest {
    private static final String OPERATOR =
            "operators += { name = ann, key = \"MCowBQYDK2VwAyEAxFT9wVmPJiQQ9FNZlA8/OH+nLfCDQ3zcNRhBsUOj3lk=\" }";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, true, CRLF",
        "UTF-8, false, CR",
        "UTF-16LE, true, CRLF",
        "UTF-16BE, true, LF",
        "UTF-16LE, false, LF",
        "UTF-16BE, false, CR",
        "UTF-32LE, true, LF",
        "UTF-32BE, true, LF"
    })
    void everyEncodingAndLineEndIsRead(Charset charset, boolean bom, String lineEnd) throws IOException {
        String start = bom ? "\uFEFF" : "";
        String end = lineEnd.replace("CR", "\r").replace("LF", "\n");
        Path operators = write("operators.conf", start + "# Köln" + end + OPERATOR + end, charset);
        write("more.conf", start + "# Köln" + end + "peerlink.tick = 2s" + end, charset);
        Path file = write(
                "node.conf",
                start
                        + String.join(
                                end,
                                "# Köln",
                                "include \"more.conf\"",
                                "peerlink.access.operators-file = \"" + operators + "\""),
                charset);

        ServerConfig config = load(file);

        assertThat(config.tick()).isEqualTo(Duration.ofSeconds(2));
        assertThat(config.access().operatorsFile()).contains(operators);
        Files.writeString(
                directory.resolve("node.conf"),
                "peerlink.access { operators-file = \"" + operators + "\", " + OPERATOR + " }");
        assertThat(OperatorList.fault(load(file)).orElseThrow())
                .contains(operators + ": 2: name \"ann\" is given twice");
    }

    @Test
    void latin1IsRefusedInAValueAndIgnoredInAComment() throws IOException {
        Path file = write("node.conf", "# Köln\npeerlink.tick = 2s // grün\n", ISO_8859_1);
        assertThat(load(file).tick()).isEqualTo(Duration.ofSeconds(2));

        write("node.conf", "# Köln\npeerlink.data-dir = \"/srv/#/grün\"\n", ISO_8859_1);
        assertThat(problem(file)).contains(file + ": 2: ", "not valid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peerlink.data-dir = “/var/lib/peerlink”",
                "peerlink.data-dir = „/var/lib/peerlink“",
                "peerlink.data-dir = ‘/var/lib/peerlink’",
                "peerlink.data-dir = '/var/lib/peerlink'",
                "peerlink.data-dir = “/var/lib/peerlink\"",
                "peerlink.data-dir = \"/var/lib/peerlink”",
                "peerlink.access.operators-file: «ops.conf»",
                "peerlink.routers = [{ id = “n1” }]",
                "include “more.conf”"
            })
    void wrongQuotesAreRefused(String line) throws IOException {
        Path file = write("# first\n" + line + "\n");

        assertThat(problem(file)).contains(file + ": 2: ", "is not a quote", "straight double quotes");
    }

    @Test
    void wrongQuotesInTheOperatorsFileAreRefused() throws IOException {
        Path operators = Files.writeString(directory.resolve("operators.conf"), OPERATOR.replace("ann", "“ann”"));
        ServerConfig config = load(write("peerlink.access.operators-file = \"" + operators + "\""));

        assertThat(OperatorList.fault(config).orElseThrow()).contains(operators + ": 1: ", "is not a quote");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/srv/o'brien", "\"/srv/a = 'b'\"", "\"\"\"/srv/x: 'y'\"\"\"", "./~/data"})
    void quotesInsideAValueOrACommentAreKept(String value) throws IOException {
        ServerConfig config = load(write("peerlink.data-dir = " + value + " # was: “/tmp”"));

        assertThat(config.dataDir()).isEqualTo(Path.of(value.replace("\"", "")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"/srv/data\"|quote",
                "“/srv/data”|quote",
                "~/data|~ is not expanded",
                "` /srv/data`|U+0020",
                "`/srv/data\r`|U+000D"
            })
    void rejectsMisleadingPath(String value, String cause) {
        assertThat(problems(Optional.empty(), Map.of("PEERLINK_DATA_DIR", value)))
                .singleElement()
                .asString()
                .contains("PEERLINK_DATA_DIR", cause);
    }

    @ParameterizedTest
    @CsvSource({
        "limits.registrations-per-second, 0.5", "limits.sends-per-second, -0.5", "connections.new-per-second, 1.5",
        "limits.sessions-per-second, NaN", "limits.inbox-messages, 10.000", "limits.sessions, 10d",
        "limits.inbox-bytes, 0.5", "limits.inbox-bytes, 1.5", "connections.half-request-bytes, 0.0001 KiB"
    })
    void aNumberThatWouldBeTruncatedIsRefused(String key, String value) throws IOException {
        Path file = write("\npeerlink." + key + " = " + value);

        assertThat(problem(file)).contains(file + ": 2: ", "peerlink." + key, value, "whole number");
    }

    @Test
    void aFractionInTheEnvironmentIsRefused() {
        assertThat(problems(Optional.empty(), Map.of("PEERLINK_LIMITS_SENDS_PER_SECOND", "0.5")))
                .singleElement()
                .asString()
                .contains("PEERLINK_LIMITS_SENDS_PER_SECOND", "whole number");
    }

    @Test
    void otherSpellingsOfAValueAreAccepted() throws IOException {
        ServerConfig config = load(write("""
                peerlink.insecure = True
                peerlink.limits { sessions = 2e3, sessions-per-peer = 20.0, groups-per-peer = "7" }
                peerlink.limits { inbox-bytes = 0.5 GiB, body-bytes = 100 }
                peerlink.connections.half-request-bytes = 0 MiB
                """));

        assertThat(config.insecure()).isTrue();
        assertThat(config.limits())
                .extracting("sessions", "sessionsPerPeer", "groupsPerPeer", "inboxBytes", "bodyBytes")
                .containsExactly(2000, 20, 7, 512L * 1024 * 1024, 100);
    }

    @Test
    void rejectsNullForEveryKeyAndSection() throws IOException {
        for (Setting setting : ConfigLoader.settings(Optional.empty(), Map.of())) {
            String section = setting.key().substring(0, setting.key().lastIndexOf('.'));
            for (String key : List.of(setting.key(), section)) {
                Path file = write(key + " = null");

                assertThat(problems(Optional.of(file), Map.of()))
                        .as(key)
                        .anyMatch(problem -> problem.contains(file + ": 1: ") && problem.contains("null"));
            }
        }
    }

    @Test
    void rejectsSectionThatIsNotAnObject() throws IOException {
        assertThat(problems(Optional.of(write("peerlink.raft = 5")), Map.of()))
                .isNotEmpty()
                .allMatch(problem -> problem.contains("rather than OBJECT"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"gone.conf\"",
                "\"gone\"",
                "file(\"gone.conf\")",
                "url(\"file:/gone.conf\")",
                "classpath(\"gone.conf\")"
            })
    void aMissingIncludeIsRefused(String target) throws IOException {
        Path file = write("# include " + target + "\n\ninclude " + target);

        assertThat(problem(file)).contains(file + ": 3: ", "gone", "cannot include");
    }

    @Test
    void anIncludeCycleIsRefused() throws IOException {
        assertThat(problem(write("include \"node.conf\""))).contains("includes itself");
    }

    @Test
    void everyFormOfIncludeIsFollowed() throws IOException {
        Files.createDirectory(directory.resolve("sub"));
        Files.writeString(directory.resolve("sub/limits.conf"), "sessions = 11, include required(\"nested\")");
        Files.writeString(directory.resolve("sub/nested.json"), "{ \"groups-per-peer\": 12 }");
        Files.writeString(directory.resolve("sub/nested.conf"), "members-per-group = ${sessions}");
        Files.writeString(
                directory.resolve("peer.properties"), "! it's: 'fine'\npeerlink.limits.sessions-per-peer 13\n");
        Path absolute = Files.writeString(directory.resolve("a.conf"), "peerlink.limits.blocked-per-peer = 14");
        Path url = Files.writeString(directory.resolve("u.conf"), "peerlink.limits.invitations-per-peer = 15");
        Files.writeString(directory.resolve("node.local"), "peerlink.limits.sends-per-second = 16");

        ServerConfig config = load(write("""
                peerlink.limits { include "sub/limits.conf" }
                include "peer"
                include file("%s")
                include "%s"
                include "node.local"
                """.formatted(absolute, url.toUri())));

        assertThat(config.limits())
                .extracting(
                        "sessions",
                        "membersPerGroup",
                        "groupsPerPeer",
                        "sessionsPerPeer",
                        "blockedPerPeer",
                        "invitationsPerPeer",
                        "sendsPerSecond")
                .containsExactly(11, 11, 12, 13, 14, 15, 16);
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("node.conf"), text);
    }

    private Path write(String name, String text, Charset charset) throws IOException {
        return Files.writeString(directory.resolve(name), text, charset);
    }

    private static ServerConfig load(Path file) {
        return ConfigLoader.load(Optional.of(file), Map.of());
    }

    private static String problem(Path file) {
        List<String> problems = problems(Optional.of(file), Map.of());
        assertThat(problems).hasSize(1);
        return problems.get(0);
    }

    private static List<String> problems(Optional<Path> file, Map<String, String> environment) {
        ConfigException refused =
                catchThrowableOfType(ConfigException.class, () -> ConfigLoader.load(file, environment));
        assertThat(refused).as("the configuration is refused").isNotNull();
        return refused.problems();
    }
}
