package io.peerlink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.server.config.ExposureWarning;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.Registration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a router in the container image finds its configuration. */
final class StartArgumentsTest {
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path volume;

    @BeforeEach
    void enterTheImage() {
        environment.put("PEERLINK_CONTAINER_VOLUME", volume.toString());
    }

    private ServerConfig load(String... arguments) {
        return StartArguments.configuration(List.of(arguments), environment).orElseThrow();
    }

    private ServerConfig loadFile(String settings) throws IOException {
        Path file = Files.writeString(volume.resolve("router.conf"), "peerlink { insecure = true, " + settings + " }");
        return load("-c", file.toString());
    }

    @Test
    void devIsOpenToPeersButNotToOperatorsOrRouters() {
        ServerConfig config = load("dev");

        assertThat(config.bindHost(config.self().client())).isEqualTo("0.0.0.0");
        assertThat(config.bindHost(config.self().raft())).isEqualTo("127.0.0.1");
        assertThat(config.registration()).isEqualTo(Registration.OPEN);
        assertThat(config.needsOperator()).isTrue();
        assertThat(config.dataDir()).isEqualTo(volume.resolve("data"));
        assertThat(ExposureWarning.of(config)).singleElement().asString().contains("open to anyone");
    }

    @ParameterizedTest
    @CsvSource({"PEERLINK_ACCESS_OPERATORS_FILE, operators.conf", "PEERLINK_ACCESS_ISSUERS, []"})
    void devWithOperatorsOrIssuersStillNeedsInvites(String variable, String value) {
        environment.put(variable, value);

        assertThat(load("dev").registration()).isEqualTo(Registration.INVITE);
    }

    @Test
    void aFileOverridesTheImageAndAVariableOverridesTheFile() throws IOException {
        environment.put("PEERLINK_HTTP_PORT", "9");

        ServerConfig config = loadFile("web.port = 0, http { bind = \"127.0.0.1\", port = 8 }, data-dir = \"/data\"");

        assertThat(config.web().port()).isZero();
        assertThat(config.http()).isEqualTo(new ServerConfig.Http("127.0.0.1", 9));
        assertThat(config.dataDir()).isEqualTo(Path.of("/data"));
        assertThat(config.bindHost()).isEqualTo("0.0.0.0");
    }

    @Test
    void theDataThatAnEarlierImageStoredStaysInUse() throws IOException {
        Files.createDirectories(volume.resolve("data/raft"));

        assertThat(loadFile("data-dir = \"" + volume + "\"").dataDir()).isEqualTo(volume.resolve("data"));
        environment.put("PEERLINK_DATA_DIR", "/data");
        assertThat(loadFile("").dataDir()).isEqualTo(Path.of("/data"));
    }

    @Test
    void variablesReplaceTheFileOnlyIfTheyListTheRouters() {
        environment.put("PEERLINK_INSECURE", "true");
        assertThatThrownBy(() -> load("start")).hasMessageContainingAll("/etc/peerlink/router.conf", "dev");

        environment.put("PEERLINK_ROUTERS", "[ { id = n1, client = \"n1:7401\", raft = \"n1:7411\" } ]");
        assertThat(load("start", "--join").self().client()).hasToString("n1:7401");
        assertThat(load("start").development()).isFalse();
    }
}
