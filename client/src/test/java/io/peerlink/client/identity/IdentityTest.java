package io.peerlink.client.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
    @TempDir
    Path directory;

    private Path keyFile() {
        return directory.resolve("keys").resolve("alice.pem");
    }

    @Test
    void aKeyFileSavedAsUtf16IsRead(@TempDir Path keys) throws IOException {
        Identity created = Identity.loadOrCreate(keys, "alice");
        Path file = keys.resolve("keys/alice.pem");
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16LE);

        assertThat(Identity.load(keys, "alice").publicKey()).isEqualTo(created.publicKey());
    }

    @Test
    void keepsOneKeyPerName() {
        Identity created = Identity.loadOrCreate(directory, "Alice");

        Identity loaded = Identity.load(directory, "alice");

        assertThat(loaded.publicKey()).isEqualTo(created.publicKey()).hasSize(44);
        assertThat(loaded.sign(new byte[] {1})).isEqualTo(created.sign(new byte[] {1}));
        assertThat(loaded.name()).isEqualTo("alice");
        assertThat(Identity.exists(directory, "ALICE")).isTrue();
    }

    @Test
    void keyFileIsAccessibleOnlyToItsOwner() throws IOException {
        Identity.loadOrCreate(directory, "alice");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keyFile())))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("keys"))))
                .isEqualTo("rwx------");
        try (var files = Files.list(directory.resolve("keys"))) {
            assertThat(files).containsExactly(keyFile());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"r--r-----", "rw-rw----"})
    void readsAKeyAsKubernetesMountsIt(String mode) throws IOException {
        Identity created = Identity.loadOrCreate(directory, "alice");
        Path data = Files.createDirectory(keyFile().resolveSibling("..data"));
        Files.createSymbolicLink(keyFile(), Files.move(keyFile(), data.resolve("alice.pem")));
        Files.setPosixFilePermissions(keyFile(), PosixFilePermissions.fromString(mode));

        assertThat(Identity.loadOrCreate(directory, "alice").publicKey()).isEqualTo(created.publicKey());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-----w-"})
    void refusesAKeyFileThatEveryUserCanAccess(String mode) throws IOException {
        Identity.loadOrCreate(directory, "alice");
        Files.setPosixFilePermissions(keyFile(), PosixFilePermissions.fromString(mode));

        assertThatThrownBy(() -> Identity.load(directory, "alice"))
                .isInstanceOfSatisfying(PeerLinkException.class, e -> {
                    assertThat(e.code()).isEqualTo(ErrorCode.BAD_IDENTITY);
                    assertThat(e.hint()).startsWith("chmod 600 ");
                });
    }

    @Test
    void refusesADamagedOrMissingKeyFile() throws IOException {
        assertThatThrownBy(() -> Identity.load(directory, "alice")).isInstanceOf(PeerLinkException.class);
        Identity.loadOrCreate(directory, "alice");
        Files.writeString(keyFile(), "rubbish");

        assertThatThrownBy(() -> Identity.loadOrCreate(directory, "alice"))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_IDENTITY));
    }

    @Test
    void concurrentCreatorsGetTheSameKey() {
        List<byte[]> keys = IntStream.range(0, 16)
                .parallel()
                .mapToObj(i -> Identity.loadOrCreate(directory, "alice").publicKey())
                .toList();

        assertThat(keys).allSatisfy(key -> assertThat(key).isEqualTo(keys.get(0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../x", "", "a b", "\u212aelvin", "\u0130stanbul", "\uff41lice"})
    void refusesAnIllegalName(String name) {
        assertThatThrownBy(() -> Identity.generate(name))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_NAME));
    }
}
