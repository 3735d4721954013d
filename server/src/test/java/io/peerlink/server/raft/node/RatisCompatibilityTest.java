package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.peerlink.server.identity.StartRefusedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RatisCompatibilityTest {
    private static final ClassLoader REAL = RatisCompatibilityTest.class.getClassLoader();

    @Test
    void acceptsTheVersionOfTheBuild() {
        assertThatCode(() -> RatisCompatibility.check(REAL)).doesNotThrowAnyException();
    }

    @Test
    void refusesAnotherVersionOfOneJar() {
        ClassLoader upgraded = new ClassLoader(REAL) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return name.contains("/ratis-grpc/")
                        ? new ByteArrayInputStream("version=3.4.0".getBytes(StandardCharsets.UTF_8))
                        : super.getResourceAsStream(name);
            }
        };

        assertThatThrownBy(() -> RatisCompatibility.check(upgraded))
                .isInstanceOf(StartRefusedException.class)
                .hasMessage("this router requires Apache Ratis 3.3.0, but ratis-grpc has version 3.4.0");
    }

    @Test
    void refusesElectionClassThatLacksExpectedMethods() throws IOException {
        String election = "org.apache.ratis.server.impl.LeaderElection";
        byte[] renamed;
        try (InputStream original = REAL.getResourceAsStream(election.replace('.', '/') + ".class")) {
            renamed = new String(original.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace("waitForResults", "waitForReplies")
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
        ClassLoader patched = new ClassLoader(REAL) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                return name.equals(election)
                        ? defineClass(name, renamed, 0, renamed.length)
                        : super.loadClass(name, resolve);
            }
        };

        assertThatThrownBy(() -> RatisCompatibility.check(patched))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageEndingWith("but " + election + ".waitForResults is missing");
    }
}
