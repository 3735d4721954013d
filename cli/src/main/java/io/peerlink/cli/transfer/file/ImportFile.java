package io.peerlink.cli.transfer.file;

import com.google.gson.JsonObject;
import io.peerlink.text.Durations;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The validated lines of an import, sorted by user and by group. The lines of the file can be in any order. Not thread-safe. */
public final class ImportFile implements AutoCloseable {
    private static final int DECLARED = 0;
    private static final int NAMED = 1;
    private static final int BLOCK = 2;
    /** Bounds the memory of one user. It is 100 times the routers' default limit. */
    private static final int BLOCKS_MAX = 100_000;

    private static final int RECENT_USERS_MAX = 10_000;
    private static final int BACK_END_NAMES_MAX = 1_000;
    private static final int NAME_SECRETS_MAX = 16;

    private final Spool users = new Spool(8 << 20);
    private final Spool rooms = new Spool(32 << 20);
    private final Progress progress;
    private final Problems problems;
    /** Spares the spool most repeated names of a user. */
    private final Set<String> recentUsers = new HashSet<>();

    private final Set<String> backEndNames = new HashSet<>();
    private final Set<String> nameSecrets = new LinkedHashSet<>();
    /** Each warning by its text, with the first line that it concerns. */
    private final Map<String, Long> warnings = new LinkedHashMap<>();

    private Numbered<Integer> largestBody = new Numbered<>(0, 0);
    private Numbered<Duration> longestRetention = new Numbered<>(0, Duration.ZERO);
    private Optional<Converter> converter = Optional.empty();
    private long hash;
    private long userCount;
    private long undeclaredUsers;
    private long groupCount;
    private long groupsWithOwnRetention;
    private long memberCount;
    private long messageCount;
    private long reactionCount;
    private boolean hasBlocks;
    private long firstReactionCounts;

    public ImportFile(Progress progress) {
        this.progress = progress;
        this.problems = new Problems(progress);
    }

    /** Reads and validates the whole input. Throws {@link CliException} if a line is invalid, or contradicts another one. */
    public void read(InputStream input) {
        readLines(input);
        validate();
    }

    /** Like {@link #read(InputStream)}, for another system's export. */
    public void read(Converter source) {
        Hash64 content = new Hash64();
        converter = Optional.of(source);
        progress.namePlaces(source::place);
        source.convert(progress, (text, number) -> {
            try {
                content.add(text);
                add(number, LineParser.parse(text), text);
            } catch (InvalidLine e) {
                problems.invalid(number, String.valueOf(e.getMessage()));
            }
        });
        hash = content.finish();
        validate();
    }

    private void validate() {
        problems.requireNone();
        if (firstReactionCounts != 0 && reactionCount == 0) {
            warnings.put(
                    "the field reactions is not imported; write a line of the type reaction for each user",
                    firstReactionCounts);
        }
        forEachUser(user -> userCount++);
        for (Spool.Cursor items = rooms.read(); items.peek().isPresent() && !problems.isFull(); ) {
            Room room = new Room(items, problems, this::isBackEnd);
            check(room);
            room.skipMessages();
        }
        problems.requireNone();
        warnings.forEach(
                (warning, line) -> progress.note("warning: " + warning + " (first in " + progress.place(line) + ")"));
    }

    private void readLines(InputStream input) {
        Hash64 content = new Hash64();
        Backslashes backslashes = new Backslashes();
        TextLines lines = null;
        try {
            lines = new TextLines(input);
            if (lines.isArray()) {
                progress.note("note: the file is a JSON array, so line N means its element N");
            }
            for (String text = lines.next(); text != null && !problems.isFull(); text = lines.next()) {
                try {
                    lines.requireDecoded(text);
                    if (!text.isBlank()) {
                        content.add(text);
                        backslashes.add(lines.number(), text);
                        add(lines.number(), LineParser.parse(text), text);
                    }
                } catch (InvalidLine e) {
                    problems.invalid(lines.number(), String.valueOf(e.getMessage()));
                }
                progress.report("lines read", lines.number(), 0);
            }
        } catch (IOException e) {
            problems.invalid(
                    lines == null ? 1 : lines.number(),
                    e instanceof EOFException ? "the compressed file is cut short" : String.valueOf(e.getMessage()));
        }
        hash = content.finish();
        backslashes
                .firstDoubled()
                .ifPresent(line -> warnings.put(
                        "all backslashes are doubled, so the texts keep sequences such as \\n in place of line breaks; "
                                + Backslashes.REMEDY,
                        line));
    }

    private void add(long number, Line line, String text) {
        switch (line) {
            case Line.User user -> {
                if (user.backEnd() && backEndNames.add(user.user()) && backEndNames.size() > BACK_END_NAMES_MAX) {
                    throw new InvalidLine("more than 1,000 users have the field back_end");
                }
                users.add(new Spool.Key(user.user(), DECLARED, 0, number), text);
            }
            case Line.OfGroup ofGroup -> Room.add(rooms, number, ofGroup, text);
            case Line.Issuer issuer -> {
                if (nameSecrets.size() + issuer.nameSecrets().size() > NAME_SECRETS_MAX) {
                    throw new InvalidLine("the file has more than 16 name_secrets");
                }
                nameSecrets.addAll(issuer.nameSecrets());
            }
            default -> {}
        }
        switch (line) {
            case Line.Block block -> {
                users.add(new Spool.Key(block.user(), BLOCK, 0, number), block.blocked());
                addNamedUser(number, block.user());
                addNamedUser(number, block.blocked());
                hasBlocks = true;
            }
            case Line.Reaction reaction -> {
                addNamedUser(number, reaction.user());
                reactionCount++;
            }
            case Line.Group group -> {
                group.pairUsers().forEach(user -> addNamedUser(number, user));
                group.formerReaders().forEach(user -> addNamedUser(number, user));
            }
            case Line.Member member -> addNamedUser(number, member.user());
            case Line.Message message -> {
                addNamedUser(number, message.sender());
                int bytes =
                        message.content().map(content -> content.body().size()).orElse(0);
                largestBody = bytes > largestBody.value() ? new Numbered<>(number, bytes) : largestBody;
                message.mentions().forEach(user -> addNamedUser(number, user));
                if (message.hasInvalidEditTime()) {
                    warnings.putIfAbsent("edited_at is dropped where it would not be valid as sent_at", number);
                }
                if (message.hasReactionCounts() && firstReactionCounts == 0) {
                    firstReactionCounts = number;
                }
            }
            default -> {}
        }
    }

    private void addNamedUser(long line, String user) {
        if (recentUsers.size() == RECENT_USERS_MAX) {
            recentUsers.clear();
        }
        if (recentUsers.add(user)) {
            users.add(new Spool.Key(user, NAMED, 0, line), "");
        }
    }

    private void check(Room room) {
        long line = room.settings().line();
        Line.Group group = room.settings().value();
        if (group.deleted()) {
            warnings.putIfAbsent("deleted groups are not imported", line);
            return;
        }
        groupCount++;
        memberCount += room.members().stream()
                .filter(member -> !member.value().banned())
                .count();
        messageCount += room.messages();
        group.retention().ifPresent(own -> {
            groupsWithOwnRetention++;
            longestRetention =
                    own.compareTo(longestRetention.value()) > 0 ? new Numbered<>(line, own) : longestRetention;
        });
        room.warnings().forEach(warnings::putIfAbsent);
    }

    /** Throws {@link CliException} if a line exceeds a limit of the routers. */
    public void requireWithin(int bodyBytesMax, Duration retentionMax) {
        if (largestBody.value() > bodyBytesMax) {
            problems.invalid(
                    largestBody.line(),
                    String.format(
                            Locale.ROOT,
                            "the body has %,d bytes (limit %,d; limits.body-bytes)",
                            largestBody.value(),
                            bodyBytesMax));
        }
        if (longestRetention.value().compareTo(retentionMax) > 0) {
            problems.invalid(
                    longestRetention.line(),
                    "the retention " + Durations.format(longestRetention.value())
                            + " exceeds the routers' retention.max of " + Durations.format(retentionMax));
        }
        problems.requireNone();
    }

    /** Visits each user once, including those that have no line of their own. The action can throw. */
    public void forEachUser(Consumer<Numbered<Line.User>> action) {
        undeclaredUsers = 0;
        for (Spool.Cursor items = users.read(); items.peek().isPresent(); ) {
            Spool.Item first = items.next();
            String name = first.key().name();
            boolean declared = first.key().kind() == DECLARED;
            Line.User user = declared ? (Line.User) LineParser.parse(first.value()) : Line.User.undeclared(name);
            while (items.isAt(name) && !items.isAt(name, BLOCK)) {
                Spool.Item other = items.next();
                Optional<Line.User> merged = other.key().kind() == DECLARED
                        ? user.merge((Line.User) LineParser.parse(other.value()))
                        : Optional.of(user);
                user = merged.orElse(user);
                if (merged.isEmpty()) {
                    problems.invalid(
                            other.key().line(),
                            "line " + first.key().line() + " describes the user " + InvalidLine.quote(name)
                                    + " differently");
                }
            }
            List<String> blocks = readBlocks(items, name);
            if (!user.backEnd()) {
                undeclaredUsers += declared ? 0 : 1;
                action.accept(new Numbered<>(first.key().line(), user.withBlocks(blocks)));
            }
        }
    }

    private List<String> readBlocks(Spool.Cursor items, String user) {
        SortedSet<String> blocked = new TreeSet<>();
        while (items.isAt(user)) {
            Spool.Item block = items.next();
            if (blocked.size() < BLOCKS_MAX) {
                blocked.add(block.value());
            } else {
                problems.invalid(block.key().line(), "the user has more than 100,000 blocks");
            }
        }
        return List.copyOf(blocked);
    }

    /** Returns the source of the lines, unless they come from a file. */
    public Optional<Converter> converter() {
        return converter;
    }

    /** Returns the secrets from which the exported issuer's names are derived. */
    public List<String> nameSecrets() {
        return List.copyOf(nameSecrets);
    }

    public boolean hasBlocks() {
        return hasBlocks;
    }

    /** Writes one JSON line for each message that has an id, with the id that the routers give it. */
    public void writeIds(Consumer<JsonObject> lines) {
        forEachRoom(room -> {
            for (var next = room.nextMessage();
                    next.isPresent() && !room.settings().value().deleted();
                    next = room.nextMessage()) {
                FileMessage message = next.get();
                message.message().id().ifPresent(id -> {
                    JsonObject line = new JsonObject();
                    line.addProperty("group", message.message().group());
                    line.addProperty("id", id);
                    line.addProperty("new_id", room.name() + "/" + message.number());
                    lines.accept(line);
                });
            }
        });
    }

    /** Visits each group by name, including the deleted ones. */
    public void forEachRoom(Consumer<Room> action) {
        for (Spool.Cursor items = rooms.read(); items.peek().isPresent(); ) {
            Room room = new Room(items, problems, this::isBackEnd);
            action.accept(room);
            room.skipMessages();
        }
    }

    /** Identifies the file by its lines, whatever its encoding, compression and line endings. */
    public long hash() {
        return hash;
    }

    /** Returns true if a line says that this name stands for the back end. */
    public boolean isBackEnd(String user) {
        return backEndNames.contains(user);
    }

    /** The contents of the file, without its deleted groups. */
    public record Counts(
            long users,
            long undeclaredUsers,
            long groups,
            long groupsWithOwnRetention,
            long members,
            long messages,
            long reactions) {}

    public Counts counts() {
        return new Counts(
                userCount,
                undeclaredUsers,
                groupCount,
                groupsWithOwnRetention,
                memberCount,
                messageCount,
                reactionCount);
    }

    @Override
    public void close() {
        try (users;
                rooms) {
            recentUsers.clear();
        }
    }
}
