package io.peerlink.cli.transfer.file;

import static io.peerlink.text.FieldLimits.IMPORTED_REFERENCES_MAX;
import static io.peerlink.text.FieldLimits.REACTION_KEYS_MAX;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reactions of one group, by message. It stores each text once, so a reaction takes 12 bytes. Not thread-safe. */
final class RoomReactions {
    /** An estimate of the heap that a text needs in addition to its characters. */
    private static final int TEXT_OVERHEAD_BYTES = 100;
    // A reaction takes these positions in the array.
    private static final int KEY = 0;
    private static final int USER = 1;
    private static final int PREVIOUS = 2;
    private static final int WIDTH = 3;

    private final long bytesMax;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final List<String> texts = new ArrayList<>();
    /** By a message's number, the position of its last reaction. The position 0 stands for none. */
    private int[] last = new int[0];

    private int[] reactions = new int[WIDTH];
    private int end = WIDTH;
    private long textBytes;

    RoomReactions(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** @throws InvalidLine if the memory is exhausted */
    void add(int message, String key, String user) {
        if (textBytes + 2L * Integer.BYTES * (end + last.length) > bytesMax) {
            throw new InvalidLine("the group has too many reactions for this heap; raise -Xmx in PEERLINK_JAVA_OPTS");
        }
        if (message >= last.length) {
            last = Arrays.copyOf(last, 2 * message);
        }
        if (end == reactions.length) {
            reactions = Arrays.copyOf(reactions, 2 * end);
        }
        reactions[end + KEY] = index(key);
        reactions[end + USER] = index(user);
        reactions[end + PREVIOUS] = last[message];
        last[message] = end;
        end += WIDTH;
    }

    private int index(String text) {
        return indexes.computeIfAbsent(text, _ -> {
            texts.add(text);
            textBytes += TEXT_OVERHEAD_BYTES + 2L * text.length();
            return texts.size() - 1;
        });
    }

    /** Returns the users by key, in the order of the file, as far as the routers take them. */
    Map<String, Set<String>> of(int message) {
        Map<String, Set<String>> users = new LinkedHashMap<>();
        collect(message, users);
        return users;
    }

    /** Returns the first message that has more keys or reactions than the routers take. */
    Optional<Integer> firstOverLimit() {
        for (int message = 1; message < last.length; message++) {
            if (last[message] != 0 && !collect(message, new HashMap<>())) {
                return Optional.of(message);
            }
        }
        return Optional.empty();
    }

    /** Returns false if it omitted a reaction. */
    private boolean collect(int message, Map<String, Set<String>> users) {
        List<Integer> newestFirst = new ArrayList<>();
        for (int at = message < last.length ? last[message] : 0; at != 0; at = reactions[at + PREVIOUS]) {
            newestFirst.add(at);
        }
        boolean complete = true;
        int count = 0;
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            String key = texts.get(reactions[newestFirst.get(i) + KEY]);
            if (count == IMPORTED_REFERENCES_MAX || (users.size() == REACTION_KEYS_MAX && !users.containsKey(key))) {
                complete = false;
            } else if (users.computeIfAbsent(key, _ -> new LinkedHashSet<>())
                    .add(texts.get(reactions[newestFirst.get(i) + USER]))) {
                count++;
            }
        }
        return complete;
    }
}
