package io.peerlink.cli.transfer.slack;

import io.peerlink.cli.error.CliException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the workspaces, lists and folders of an export, and reports the files that nobody takes. An export of an Enterprise Grid has one workspace
 * in each folder of {@code teams}, beside its shared conversations. Not thread-safe.
 */
final class SlackLayout {
    static final List<String> USER_LISTS = List.of("users.json", "org_users.json");

    private static final Pattern USERS = Pattern.compile("((?:[^/]+/)??)(?:teams/[^/]+/)?(?:org_)?users\\.json");
    private static final Pattern TEAM = Pattern.compile("teams/([^/]+)/(?:users|channels|groups|mpims|dms)\\.json");
    private static final Pattern DAY = Pattern.compile("(?s)(.+)/[0-9]{4}-[0-9]{2}-[0-9]{2}\\.json");

    /** Programs on Windows write a ZIP entry's name in the system's code page, which the file does not state. */
    private static final List<Charset> CODE_PAGES = Stream.of(
                    "UTF-8",
                    "IBM850",
                    "IBM852",
                    "IBM857",
                    "IBM866",
                    "windows-1252",
                    "windows-31j",
                    "GBK",
                    "Big5",
                    "x-windows-949")
            .filter(Charset::isSupported)
            .map(Charset::forName)
            .toList();

    /** The log of installed apps holds no message. */
    private static final String APP_LOG = "integration_logs.json";

    private static final int NAMED_FILES_MAX = 20;

    private final SlackFiles files;
    private final String root;
    private final SortedSet<String> teams = new TreeSet<>();
    /** The untaken files of each folder. macOS decomposes the accents in names, so the keys are normalized. */
    private final SortedMap<String, List<String>> days = new TreeMap<>();

    private final SortedSet<String> otherFiles = new TreeSet<>();

    /**
     * @param team empty for the top of the export
     * @param path what the names of its files start with
     */
    record Workspace(String team, String path) {}

    SlackLayout(SlackFiles files) {
        this.files = files;
        this.root = files.names().stream()
                .map(USERS::matcher)
                .filter(Matcher::matches)
                .map(users -> users.group(1))
                .min(Comparator.comparingInt(String::length))
                .orElseThrow(() -> files.unreadable("it has no users.json"));
        for (String name : files.names()) {
            Matcher day = DAY.matcher(name);
            if (day.matches()) {
                days.computeIfAbsent(normalized(day.group(1)), _ -> new ArrayList<>())
                        .add(name);
            } else {
                otherFiles.add(name);
            }
            Matcher team = TEAM.matcher(name.startsWith(root) ? name.substring(root.length()) : "");
            if (team.matches()) {
                teams.add(team.group(1));
            }
        }
    }

    private static String normalized(String folder) {
        return Normalizer.normalize(folder, Normalizer.Form.NFC);
    }

    /** Returns the top of the export, and then the teams. */
    List<Workspace> workspaces() {
        return Stream.concat(
                        Stream.of(new Workspace("", root)),
                        teams.stream().map(team -> new Workspace(team, root + "teams/" + team + "/")))
                .toList();
    }

    /** Returns a file's name without the folder that encloses the export. */
    String place(String file) {
        return file.startsWith(root) ? file.substring(root.length()) : file;
    }

    /** Passes each object of one of a workspace's lists to the action. */
    void readList(Workspace workspace, String list, Consumer<SlackObject> action) {
        otherFiles.remove(workspace.path() + list);
        files.readList(workspace.path() + list, action);
    }

    /** Returns the files of a conversation's folder by date. Each folder can be taken once. */
    List<String> takeDays(Workspace workspace, String folder) {
        List<String> taken = new ArrayList<>();
        spellings(folder).forEach(spelling -> {
            List<String> found = days.remove(normalized(workspace.path() + spelling));
            taken.addAll(found == null ? List.of() : found);
        });
        return taken;
    }

    /** Returns the name, and what a program shows that has decoded it in the default encoding of ZIP files. */
    private static Stream<String> spellings(String name) {
        if (StandardCharsets.US_ASCII.newEncoder().canEncode(name)) {
            return Stream.of(name);
        }
        Stream<byte[]> encoded = Stream.concat(
                Stream.of(Normalizer.normalize(name, Normalizer.Form.NFD).getBytes(StandardCharsets.UTF_8)),
                CODE_PAGES.stream()
                        .filter(page -> page.newEncoder().canEncode(name))
                        .map(name::getBytes));
        return Stream.concat(Stream.of(name), encoded.map(bytes -> new String(bytes, SlackFiles.ZIP_NAMES)));
    }

    /** Names each folder and each JSON file with content that was not taken, and counts the other files. */
    void reportRest(SlackLines lines, Consumer<String> notes) {
        days.forEach((folder, left) -> notes.accept("left out: the folder " + place(folder) + " with " + size(left)
                + ", because no list of conversations names it"));
        int named = 0;
        for (String file : otherFiles) {
            if (!file.toLowerCase(Locale.ROOT).endsWith(".json")) {
                lines.omit("files beside the messages", 1);
            } else if (!file.endsWith(APP_LOG) && !files.isBlank(file)) {
                if (named++ < NAMED_FILES_MAX) {
                    notes.accept("left out: the file " + place(file));
                } else {
                    lines.omit("further JSON files", 1);
                }
            }
        }
    }

    private String size(List<String> dayFiles) {
        long[] messages = {0};
        int unreadable = 0;
        for (String day : dayFiles) {
            try {
                files.readDay(day, message -> messages[0]++);
            } catch (CliException e) {
                unreadable++;
            }
        }
        return count(messages[0], "message") + (unreadable == 0 ? "" : " and " + count(unreadable, "unreadable file"));
    }

    private static String count(long number, String what) {
        return String.format(Locale.ROOT, "%,d %s%s", number, what, number == 1 ? "" : "s");
    }
}
