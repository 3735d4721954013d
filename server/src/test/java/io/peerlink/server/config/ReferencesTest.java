package io.peerlink.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that an unresolved substitution or an unreadable source does not hide other problems. */
final class ReferencesTest {
    @TempDir
    private Path directory;

    /** Follow-on errors, such as n1 missing from the routers, must not be reported either. */
    @Test
    void unresolvedSubstitutionDoesNotHideOtherProblems() throws IOException {
        Path file = write("""
                peerlink {
                  router-id = ${nope}
                  data-dir = ${neither}/n1
                  tick = 1h
                  tack = 1
                }
                """);
        Map<String, String> environment = Map.of(
                "PEERLINK_ROUTERS", "[ {",
                "PEERLINK_RAFT_TACK", "1",
                "PEERLINK_LIMITS_SESSIONS", "0");

        assertThat(problems(file, environment))
                .anyMatch(problem -> problem.contains("node.conf: 2") && problem.contains("${nope}"))
                .anyMatch(problem -> problem.contains("node.conf: 3") && problem.contains("${neither}"))
                .anyMatch(problem -> problem.contains("node.conf: 4") && problem.contains("1h is out of range"))
                .anyMatch(problem -> problem.contains("unknown key peerlink.tack"))
                .anyMatch(problem -> problem.contains("environment variable PEERLINK_ROUTERS"))
                .anyMatch(problem -> problem.contains("PEERLINK_RAFT_TACK: no such configuration key"))
                .anyMatch(problem -> problem.contains("PEERLINK_LIMITS_SESSIONS") && problem.contains("out of range"))
                .hasSize(7);
    }

    @Test
    void validatesEnvironmentIfFileIsUnreadable() throws IOException {
        for (Path unread : List.of(directory, write("peerlink { tick = "))) {
            assertThat(problems(unread, Map.of("PEERLINK_ROUTER_ID", "n2", "PEERLINK_TICK", "1h")))
                    .anyMatch(problem -> problem.contains(unread.toString()))
                    .anyMatch(problem -> problem.contains("PEERLINK_TICK") && problem.contains("1h is out of range"))
                    .hasSize(2);
        }
    }

    @Test
    void reportsRootThatIsNotAnObject() throws IOException {
        for (String none : List.of("7", "null", "${nope}")) {
            assertThat(problems(write("peerlink = " + none), Map.of()))
                    .singleElement()
                    .asString()
                    .contains("node.conf: 1");
        }
    }

    @Test
    void reportsUnknownKeyEvenWithUnresolvedSubstitution() throws IOException {
        assertThat(problems(write("peerlink.tack = ${?nope}"), Map.of()))
                .singleElement()
                .asString()
                .contains("unknown key peerlink.tack");
        assertThat(problems(write("peerlink.limits = ${peerlink.limits} { tack = 1 }"), Map.of()))
                .singleElement()
                .asString()
                .contains("unknown key peerlink.limits.tack");
    }

    @Test
    void sectionMayUseSubstitutions() throws IOException {
        Path file = write("peerlink.limits = ${peerlink.limits}\npeerlink.limits { sessions = 12 }");

        assertThat(ConfigLoader.load(Optional.of(file), Map.of("PEERLINK_LIMITS_SESSIONS_PER_PEER", "5"))
                        .limits())
                .extracting(ServerConfig.Limits::sessions, ServerConfig.Limits::sessionsPerPeer)
                .containsExactly(12, 5);
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("node.conf"), text);
    }

    private static List<String> problems(Path file, Map<String, String> environment) {
        ConfigException refused =
                catchThrowableOfType(ConfigException.class, () -> ConfigLoader.load(Optional.of(file), environment));
        assertThat(refused).isNotNull();
        return refused.problems();
    }
}
