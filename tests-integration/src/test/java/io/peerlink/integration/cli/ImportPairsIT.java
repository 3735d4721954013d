package io.peerlink.integration.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.error.CliException;
import io.peerlink.client.FollowStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Imports pairs of random files about the same users and groups. After a success, the export equals the first file overlaid with the second. A
 * repeat of the first file does not change that.
 */
@Tag("parallel")
@Tag("extended")
final class ImportPairsIT {
    private static final int SEEDS = Integer.getInteger("peerlink.import-seeds", 60);
    private static final List<String> USERS = List.of("ann", "bob", "cyd");
    private static final List<String> GROUPS = List.of("one", "two");

    @Test
    void afterASuccessTheExportEqualsWhatTheTwoFilesSay() {
        int accepted = 0;
        try (ImportSite site = new ImportSite()) {
            FollowStore exported = FollowStore.inMemory();
            for (int seed = 0; seed < SEEDS; seed++) {
                accepted += importPair(site, exported, seed) ? 1 : 0;
            }
        }
        assertThat(accepted).as("accepted second files").isBetween(SEEDS / 4, SEEDS * 9 / 10);
    }

    private static boolean importPair(ImportSite site, FollowStore exported, int seed) {
        Random random = new Random(seed * 7_919L);
        String prefix = "s" + seed + "-";
        List<JsonObject> first = randomFile(random, prefix, 4);
        List<JsonObject> second = randomFile(random, prefix, 2);
        Map<String, JsonObject> expected = new TreeMap<>();
        first.forEach(line -> overlay(expected, line));
        String[] firstText = text(first, random);
        site.importLines(firstText);

        boolean accepted = true;
        try {
            site.importLines(text(second, random));
            second.forEach(line -> overlay(expected, line));
        } catch (CliException e) {
            assertThat(e.code()).as("seed %d: %s", seed, e).isEqualTo("IMPORT_MISMATCH");
            accepted = false;
            if (!e.hint().endsWith("nothing was changed")) {
                site.export(exported);
                return false;
            }
        }

        site.importLines(firstText);

        Map<String, JsonObject> actual = new TreeMap<>();
        site.export(exported).forEach(line -> actual.put(key(line), normalized(line)));
        assertThat(actual).as("seed %d:%n%s%n%s", seed, first, second).isEqualTo(exportOf(expected));
        return accepted;
    }

    /** The files mostly agree on the messages, so that many pairs are accepted. */
    private static List<JsonObject> randomFile(Random random, String prefix, int membersOneIn) {
        List<JsonObject> lines = new ArrayList<>();
        for (String name : USERS) {
            JsonObject user = parse("{type:user,name:" + prefix + name + "}");
            maybe(random, user, "display_name", "Ann", "Zoë");
            maybe(random, user, "description", "Sells", "Buys");
            maybe(random, user, "tags", "[gold]", "[a,b]");
            maybe(random, user, "listed", "true", "false");
            maybe(random, user, "suspended", "true", "false");
            lines.add(user);
        }
        for (String name : GROUPS) {
            String group = prefix + name;
            int messages = random.nextInt(4);
            JsonObject settings = parse("{type:group,group:" + group + "}");
            maybe(random, settings, "title", "Old", "New", "''");
            maybe(random, settings, "retention", "30d", "365d");
            maybe(random, settings, "announcements", "true", "false");
            maybe(random, settings, "private", "true", "false");
            lines.add(settings);
            for (int number = 1; number <= messages; number++) {
                lines.add(randomMessage(random, prefix, group, number));
            }
            for (String user : random.nextInt(membersOneIn) == 0 ? USERS : List.<String>of()) {
                boolean banned = random.nextInt(6) == 0;
                JsonObject member =
                        parse("{type:%s,group:%s,user:%s}".formatted(banned ? "ban" : "member", group, prefix + user));
                if (!banned) {
                    maybe(random, member, "role", "reader", "member", "admin", "owner");
                }
                lines.add(member);
            }
        }
        return lines;
    }

    private static JsonObject randomMessage(Random random, String prefix, String group, int number) {
        String sender = prefix + USERS.get(random.nextInt(40) == 0 ? 2 : number % 2);
        Instant sentAt = Instant.ofEpochSecond(1_600_000_000L + 10L * number + (random.nextInt(40) == 0 ? 1 : 0));
        String content = switch (random.nextInt(40)) {
            case 0 -> "text:edited";
            case 1 -> "text:hello,headers:{a:b}";
            case 2, 3, 4, 5 -> "retracted:true";
            default -> "text:hello" + (number == 2 ? ",in_reply_to:'" + group + "/1'" : "");
        };
        return parse("{type:message,group:%s,id:'%s/%d',sender:%s,sent_at:'%s',%s}"
                .formatted(group, group, number, sender, sentAt, content));
    }

    private static void maybe(Random random, JsonObject line, String field, String... values) {
        if (random.nextBoolean()) {
            line.add(field, JsonParser.parseString(values[random.nextInt(values.length)]));
        }
    }

    private static JsonObject parse(String lenientJson) {
        return JsonParser.parseString(lenientJson).getAsJsonObject();
    }

    private static String[] text(List<JsonObject> lines, Random random) {
        List<JsonObject> shuffled = new ArrayList<>(lines);
        Collections.shuffle(shuffled, random);
        return shuffled.stream().map(JsonObject::toString).toArray(String[]::new);
    }

    private static String get(JsonObject line, String field) {
        return line.has(field) ? line.get(field).getAsString() : "";
    }

    /** A member and a ban of the same user share a key. */
    private static String key(JsonObject line) {
        return get(line, "name") + get(line, "group") + " " + get(line, "user") + get(line, "id");
    }

    /** A line changes the fields that it has. A group's line precedes its members' lines. */
    private static void overlay(Map<String, JsonObject> state, JsonObject line) {
        String type = get(line, "type");
        JsonObject before = state.getOrDefault(key(line), new JsonObject());
        boolean replaces = type.equals("message") || !type.equals(get(before, "type"));
        JsonObject after = replaces ? new JsonObject() : before;
        line.asMap().forEach(after::add);
        if (type.equals("member") && !after.has("role")) {
            boolean reads = get(requireNonNull(state.get(get(line, "group") + " ")), "announcements")
                    .equals("true");
            after.addProperty("role", reads ? "reader" : "member");
        }
        state.put(key(line), after);
    }

    /** An export has only the users that its other lines name. */
    private static Map<String, JsonObject> exportOf(Map<String, JsonObject> state) {
        List<String> named = state.values().stream()
                .map(line -> get(line, "user") + get(line, "sender"))
                .toList();
        Map<String, JsonObject> export = new HashMap<>();
        state.forEach((key, line) -> {
            if (!line.has("name") || named.contains(get(line, "name"))) {
                export.put(key, normalized(line));
            }
        });
        return export;
    }

    /** Removes the fields that have their default values. */
    private static JsonObject normalized(JsonObject line) {
        JsonObject rest = line.deepCopy();
        parse("{display_name:'',listed:true,suspended:false,title:'',history:shared,announcements:false,private:true,"
                        + "imported:true}")
                .asMap()
                .forEach((field, value) -> rest.asMap().remove(field, value));
        return rest;
    }
}
