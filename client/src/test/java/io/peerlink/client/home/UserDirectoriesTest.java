package io.peerlink.client.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserDirectoriesTest {
    private static final Map<String, String> HOME = Map.of("HOME", "/home/app");

    @Test
    void anExistingPasswdHomeComesFirst(@TempDir Path passwd) {
        assertThat(new UserDirectories(HOME, passwd.toString()).data())
                .contains(passwd.resolve(".local/share/peerlink"));
    }

    @Test
    void homeReplacesAMissingOrPlaceholderPasswdHome() {
        assertThat(new UserDirectories(HOME, "?").state()).contains(Path.of("/home/app/.local/state/peerlink"));
        assertThat(new UserDirectories(HOME, "/nonexistent").data())
                .contains(Path.of("/home/app/.local/share/peerlink"));
    }

    @Test
    void withoutAnAbsoluteHomeOnlyTheXdgVariablesCount() {
        UserDirectories directories = new UserDirectories(Map.of("HOME", ".", "XDG_DATA_HOME", "/data"), "?");

        assertThat(directories.data()).contains(Path.of("/data/peerlink"));
        assertThat(directories.state()).isEmpty();
    }
}
