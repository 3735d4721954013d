package io.peerlink.client.home;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** PeerLink's directories according to the XDG Base Directory Specification. */
public final class UserDirectories {
    private final Map<String, String> environment;
    private final String userHome;

    UserDirectories(Map<String, String> environment, String userHome) {
        this.environment = environment;
        this.userHome = userHome;
    }

    /** Returns the directories of the user who runs this process. */
    public static UserDirectories ofProcess() {
        return new UserDirectories(System.getenv(), System.getProperty("user.home", ""));
    }

    /** Returns the directory for keys, or empty if the user has no home directory. */
    public Optional<Path> data() {
        return directory("XDG_DATA_HOME", ".local/share");
    }

    /**
     * Returns the directory for keys.
     *
     * @throws PeerLinkException BAD_IDENTITY if the user has no home directory
     */
    public Path requireData() {
        return data().orElseThrow(() -> new PeerLinkException(
                ErrorCode.BAD_IDENTITY,
                "cannot locate the key directory: the user has no home directory, and HOME is not an absolute path",
                "Set HOME or XDG_DATA_HOME to an absolute path.",
                false));
    }

    /** Returns the directory for the shell's history, or empty if the user has no home directory. */
    public Optional<Path> state() {
        return directory("XDG_STATE_HOME", ".local/state");
    }

    private Optional<Path> directory(String variable, String belowHome) {
        String base = environment.getOrDefault(variable, "");
        if (!base.isEmpty()) {
            return Optional.of(Path.of(base, "peerlink"));
        }
        return home().map(home -> home.resolve(belowHome).resolve("peerlink"));
    }

    /**
     * Returns the home directory. The JDK takes user.home from passwd. It is "?" for a uid without an entry, and a placeholder such as
     * /nonexistent for a service account. HOME applies in both cases.
     */
    private Optional<Path> home() {
        Stream<Path> candidates = Stream.of(Path.of(userHome), Path.of(environment.getOrDefault("HOME", "")));
        return candidates
                .filter(Path::isAbsolute)
                .reduce((passwd, variable) -> Files.isDirectory(passwd) ? passwd : variable);
    }
}
