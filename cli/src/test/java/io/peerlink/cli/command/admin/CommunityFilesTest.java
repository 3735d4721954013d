package io.peerlink.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CommunityFilesTest {
    @TempDir
    private Path scratch;

    private static CommunityFiles files(Path directory) {
        return new CommunityFiles(
                directory,
                CommunityCommand.site("https://Chat.example.com:8443/"),
                Path.of("/a$b"),
                Path.of("/my keys"));
    }

    @Test
    void aPathStaysOneValueInEachFile() throws IOException {
        Path directory = scratch.resolve("\"50%\" $x @HOST@");

        files(directory).write(Identity.generate("admin"), null);

        assertThat(directory.resolve("router.conf"))
                .content()
                .contains("[\"chat.example.com\"]", "urls = [\"https://chat.example.com:8443\"]")
                .doesNotContain(scratch.toString());
        assertThat(directory.resolve("peerlink.service"))
                .content()
                .contains("ExecStart=\"/a$b/bin/peerlink-server\" -c \"" + scratch
                        + "/\\\"50%%\\\" $$x @HOST@/router.conf\"\n")
                .contains("BindPaths=\"" + scratch + "/\\\"50%%\\\" $x @HOST@\"\n")
                .contains("BindReadOnlyPaths=\"/a$b\"\n", "InaccessiblePaths=\"-/my keys\"\n");
        assertThat(directory.resolve("Caddyfile")).content().contains("https://Chat.example.com:8443 {");
    }

    @Test
    void aRenewalReplacesOnlyTheFilesOfTheProxyAndTheService() throws IOException {
        assertThatThrownBy(files(scratch)::renew).hasMessageEndingWith("has no router.conf");
        for (String name : List.of("router.conf", "operators.conf", "Caddyfile", "peerlink.service")) {
            Files.writeString(scratch.resolve(name), "old");
        }

        files(scratch).renew();

        assertThat(scratch.resolve("router.conf")).hasContent("old");
        assertThat(scratch.resolve("operators.conf")).hasContent("old");
        assertThat(scratch.resolve("Caddyfile")).content().contains("Strict-Transport-Security");
        assertThat(scratch.resolve("peerlink.service")).content().contains("PEERLINK_MEMORY=1g", scratch.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"router.conf", "operators.conf", "Caddyfile", "peerlink.service", "data"})
    void anExistingCommunityIsRefused(String name) throws IOException {
        Files.createFile(scratch.resolve("export.zip"));
        files(scratch).requireNew();
        Files.createFile(scratch.resolve(name));

        assertThatThrownBy(files(scratch)::requireNew).hasMessageEndingWith(name + " already exists");
    }

    @ParameterizedTest
    @CsvSource({
        "chat.example.com, must start with https://",
        "http://chat.example.com, anyone on the network",
        "https://example.com/team, must not have a path",
        "https://example.com/?a=b, must not have a path or a query"
    })
    void anUnusableAddressIsRefused(String url, String cause) {
        assertThatThrownBy(() -> CommunityCommand.site(url)).hasMessageContaining(cause);
    }
}
