package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OperatorListTest {
    private final ByteString ann = key();
    private final ByteString bea = key();

    @TempDir
    private Path directory;

    private Path file = Path.of("");

    @BeforeEach
    void makeFile() throws IOException {
        file = Files.writeString(directory.resolve("operators.conf"), "# ours\n" + entry("bea", bea));
    }

    private static ByteString key() {
        try {
            return ByteString.copyFrom(KeyPairGenerator.getInstance("Ed25519")
                    .generateKeyPair()
                    .getPublic()
                    .getEncoded());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String entry(String name, ByteString key) {
        return "operators += { name = " + name + ", key = \""
                + Base64.getEncoder().encodeToString(key.toByteArray()) + "\" }\n";
    }

    private ServerConfig config() throws IOException {
        Path config = Files.writeString(
                directory.resolve("n1.conf"),
                "peerlink.access { " + entry("ann", ann) + "operators-file = \"" + file + "\" }");
        return ConfigLoader.load(Optional.of(config), Map.of());
    }

    private static Optional<String> name(OperatorList list, ByteString key) {
        return list.withKey(key).map(ServerConfig.Operator::name);
    }

    @Test
    void reloadsChangedFile() throws IOException {
        OperatorList list = OperatorList.of(config());
        assertThat(name(list, ann)).contains("ann");
        assertThat(name(list, bea)).contains("bea");
        assertThat(config().needsOperator()).isTrue();

        ByteString cem = key();
        Files.writeString(file, entry("cem", cem));
        list.reload();
        assertThat(name(list, ann)).contains("ann");
        assertThat(name(list, bea)).isEmpty();
        assertThat(name(list, cem)).contains("cem");

        Files.writeString(file, "");
        list.reload();
        assertThat(name(list, cem)).isEmpty();
    }

    @Test
    void keepsPreviousOperatorsIfFileIsInvalid() throws IOException {
        OperatorList list = OperatorList.of(config());
        Path others = Files.writeString(directory.resolve("others.conf"), entry("cem", bea));
        for (String bad : new String[] {
            "operators = [",
            "operators += { name = bea }",
            "operators += { name = bea, key = guess }",
            entry("bea", ann),
            entry("ann", key()),
            entry("router", key()),
            entry("cem", bea) + "operatrs = []",
            "include \"others.conf\"",
            "include file(\"" + others + "\")",
            "include url(\"" + others.toUri() + "\")",
            "include classpath(\"others.conf\")",
        }) {
            Files.writeString(file, bad);
            list.reload();
            assertThat(name(list, bea)).as(bad).contains("bea");
        }
        Files.delete(file);
        list.reload();
        assertThat(name(list, bea)).contains("bea");

        Files.writeString(file, entry("cem", bea));
        list.reload();
        assertThat(name(list, bea)).contains("cem");
    }

    @Test
    void rejectsFileWritableByOthers() throws IOException {
        OperatorList list = OperatorList.of(config());
        ByteString thief = key();
        for (String rights : new String[] {"rw-rw----", "rw-r---w-"}) {
            Files.writeString(file, entry("cem", thief));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
            long before = list.refused();
            list.reload();
            list.reload();
            assertThat(list.refused() - before).as("counted on each reload").isEqualTo(2);
            assertThat(name(list, thief)).as(rights).isEmpty();
            assertThat(name(list, bea)).as(rights).contains("bea");
            assertThat(OperatorList.fault(config()))
                    .contains(file + ": the file is writable by group or others (" + rights + "); run chmod go-w");
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        list.reload();
        assertThat(name(list, thief)).contains("cem");
    }

    @Test
    void ownerMustBeRootOrRouterUser() {
        Set<PosixFilePermission> rights = PosixFilePermissions.fromString("rw-r--r--");
        assertThat(FilePermissions.fault(rights, 0, 1000)).isEmpty();
        assertThat(FilePermissions.fault(rights, 1000, 1000)).isEmpty();
        assertThat(FilePermissions.fault(rights, 1001, 1000).orElseThrow())
                .contains("the file is owned by user 1001")
                .contains("the router's own user (1000)");
        assertThat(FilePermissions.fault(rights, 1001, 0))
                .as("root is no exception")
                .isPresent();
    }

    /** A typo in the file must not prevent a router from restarting. */
    @Test
    void startsWithInvalidFileAndLoadsItOnceFixed() throws IOException {
        Files.writeString(file, "operators += { name = bea, key = guess }\n" + entry("ann", bea) + "more = 1");
        assertThat(OperatorList.fault(config()).orElseThrow())
                .contains(file + ": 1: the key of \"bea\" is not a Base64 Ed25519 public key")
                .contains(file + ": 2: name \"ann\" is given twice")
                .contains(file + ": unknown key more");

        OperatorList list = OperatorList.of(config());
        assertThat(config().needsOperator()).as("a key is still required").isTrue();
        assertThat(list.refused()).isOne();
        assertThat(name(list, ann)).contains("ann");
        assertThat(name(list, bea)).isEmpty();
        Files.delete(file);
        assertThat(OperatorList.fault(config()).orElseThrow())
                .contains(file + ": must be a readable file of at most 1 MiB");

        Files.writeString(file, entry("bea", bea));
        list.reload();
        assertThat(name(list, bea)).contains("bea");
    }
}
