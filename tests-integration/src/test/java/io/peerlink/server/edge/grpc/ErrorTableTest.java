package io.peerlink.server.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.structure.Checkout;
import io.peerlink.protocol.v1.Error;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks every error code on gRPC, HTTP, the command line and the three SDKs against {@code docs/errors.md}. The page derives from the schema's
 * text, and the programs from its descriptors.
 */
final class ErrorTableTest {
    @ParameterizedTest
    @EnumSource(
            names = {"ERROR_CODE_UNSPECIFIED", "UNRECOGNIZED"},
            mode = EnumSource.Mode.EXCLUDE)
    void routerErrorHasItsDocumentedStatuses(io.peerlink.protocol.v1.ErrorCode code) throws IOException {
        Error error = ErrorMapper.error(code, "message", "hint");
        StatusRuntimeException failedCall = GrpcErrors.status(error);
        PeerLinkException inSdk = io.peerlink.client.session.ErrorMapper.of(failedCall);

        assertThat(inSdk.code().name()).isEqualTo(code.name());
        assertThat(inSdk.retryable()).isEqualTo(error.getRetryable());
        Entry entry = entry(code.name());
        assertThat(entry.facts().contains("retryable")).isEqualTo(error.getRetryable());
        assertThat(entry.fact("HTTP \\d+"))
                .isEqualTo("HTTP " + Problem.of(error).status());
        assertThat(entry.fact("`\\w+`")).isEqualTo("`" + failedCall.getStatus().getCode() + "`");
    }

    @ParameterizedTest
    @EnumSource
    void sdkErrorHasItsDocumentedExitCode(ErrorCode code) throws IOException {
        assertThat(entry(code.name()).fact("exit \\d+"))
                .isEqualTo("exit " + ExitCode.of(code).number());
    }

    @Test
    void javaHasTheDocumentedCategories() throws IOException {
        Map<String, String> categories = new TreeMap<>();
        for (ErrorCode code : ErrorCode.values()) {
            categories.put(
                    code.name(),
                    new PeerLinkException(code, "", "", false).category().name());
        }

        assertThat(categories).containsExactlyInAnyOrderEntriesOf(documentedCategories("Java"));
    }

    @ParameterizedTest
    @CsvSource({"JavaScript, client/js/src", "Python, client/python/src/peerlink"})
    void otherSdkRaisesOnlyItsDeclaredCodes(String sdk, String directory) throws IOException {
        Path sources = Checkout.root().resolve(directory);
        Map<String, String> categories = documentedCategories(sdk);
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(js|py)"))
                    .toList()) {
                Pattern.compile("Error\\(\\s*\"([A-Z_]+)\"")
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(raised ->
                                assertThat(categories).as("raised in %s", file).containsKey(raised.group(1)));
            }
        }
    }

    /** A code in the manual. */
    private record Entry(String category, List<String> facts) {
        String fact(String pattern) {
            return facts.stream()
                    .filter(fact -> fact.matches(pattern))
                    .findFirst()
                    .orElse("");
        }
    }

    private static Map<String, String> documentedCategories(String sdk) throws IOException {
        Map<String, String> categories = new TreeMap<>();
        manual().forEach((code, entry) -> {
            if (entry.facts().contains(sdk)
                    || entry.fact("Java|JavaScript|Python").isEmpty()) {
                categories.put(code, entry.category());
            }
        });
        return categories;
    }

    private static Entry entry(String code) throws IOException {
        return Objects.requireNonNull(manual().get(code), "the manual omits " + code);
    }

    private static Map<String, Entry> manual() throws IOException {
        Pattern codeAndFacts = Pattern.compile("`(\\w+)` \\((.*?)\\)");
        Map<String, Entry> entries = new TreeMap<>();
        String category = "";
        String page = Files.readString(Checkout.root().resolve("docs/errors.md"));
        for (String line : page.replace("\n  ", " ").lines().toList()) {
            if (line.startsWith("## ")) {
                category = line.substring(3);
            } else if (line.startsWith("- `")) {
                Matcher code = codeAndFacts.matcher(line.substring(0, line.indexOf(':')));
                while (code.find()) {
                    entries.put(
                            code.group(1),
                            new Entry(category, List.of(code.group(2).split(", ", -1))));
                }
            }
        }
        return entries;
    }
}
