package io.peerlink.integration.torture.environment;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds resource names that contain this process's id, so that a later run can remove those of a dead run. */
final class Leftovers {
    /** Short, because an interface name has at most 15 characters. */
    private static final String PREFIX = "plt";

    private static final Pattern NAMED = Pattern.compile(PREFIX + "([0-9]+)[a-z].*");

    private Leftovers() {}

    /** Returns a resource name for this run. */
    static String name(String suffix) {
        return PREFIX + ProcessHandle.current().pid() + suffix;
    }

    /** Returns true if the name belongs to a run whose process has exited. */
    static boolean isOfDeadRun(String name) {
        Matcher matcher = NAMED.matcher(name);
        return matcher.matches()
                && Optional.of(Long.parseLong(matcher.group(1)))
                        .flatMap(ProcessHandle::of)
                        .isEmpty();
    }
}
