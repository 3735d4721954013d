package io.peerlink.cli.transfer;

import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** All lines about one group, read from the sorted spool. Its messages stay in the spool until one thread takes them with {@link #nextMessage}. */
final class Room {
    // The kinds of a group's items, in the order of reading. The ids precede the messages, so that a reply can name a
    // later message.
    private static final int SETTINGS = 0;
    private static final int MEMBER = 1;
    private static final int ID = 2;
    private static final int REPLY = 3;
    private static final int MESSAGE = 4;
    /** Bounds the memory of one group. It is five times the routers' default limit. */
    private static final int MEMBERS_MAX = 100_000;

    private static final Pattern MESSAGE_ID = Pattern.compile("([a-z0-9._~-]{1,129})/([1-9][0-9]{0,17})");

    private final Spool.Cursor items;
    private final String name;
    private final SortedMap<String, Numbered<Line.Member>> members = new TreeMap<>();
    private final MessageNumbers numbers =
            new MessageNumbers(Runtime.getRuntime().maxMemory() / 4);
    private final List<Numbered<String>> lostReplies = new ArrayList<>();
    private Numbered<Line.Group> settings;
    private boolean declared;
    private @Nullable Numbered<String> spelling;
    private int messages;
    private int taken;
    private long lastSentAtMs;

    /** Adds a line about a group to a spool. */
    static void add(Spool spool, long number, Line.OfGroup line, String text) {
        String name = line.group().toLowerCase(Locale.ROOT);
        if (line instanceof Line.Message message) {
            long time = ChronoUnit.MICROS.between(Instant.EPOCH, message.sentAt());
            spool.add(
                    new Spool.Key(name, ID, time, number),
                    line.group() + " " + message.id().orElse(""));
            message.inReplyTo().ifPresent(id -> spool.add(new Spool.Key(name, REPLY, 0, number), id));
            spool.add(new Spool.Key(name, MESSAGE, time, number), text);
        } else {
            spool.add(new Spool.Key(name, line instanceof Line.Member ? MEMBER : SETTINGS, 0, number), text);
        }
    }

    /** Reads the next group up to its messages, and reports the lines that contradict each other. */
    Room(Spool.Cursor items, Problems problems) {
        Spool.Key first = items.peek().orElseThrow();
        this.items = items;
        this.name = first.name();
        this.settings = new Numbered<>(first.line(), Line.Group.undeclared(name));
        while (items.isAt(name) && !items.isAt(name, MESSAGE)) {
            Spool.Item item = items.next();
            try {
                read(item.key(), item.value());
            } catch (InvalidLine e) {
                problems.invalid(item.key().line(), String.valueOf(e.getMessage()));
            }
        }
    }

    private void read(Spool.Key key, String value) {
        switch (key.kind()) {
            case SETTINGS -> declare(key.line(), (Line.Group) LineParser.parse(value));
            case MEMBER -> addMember(key.line(), (Line.Member) LineParser.parse(value));
            case ID -> {
                int space = value.indexOf(' ');
                messages++;
                lastSentAtMs = key.time() / 1_000;
                requireSameSpelling(key.line(), value.substring(0, space));
                if (space + 1 < value.length()) {
                    numbers.put(value.substring(space + 1), messages);
                }
            }
            default -> {
                if (target(value).isEmpty() && lostReplies.isEmpty()) {
                    lostReplies.add(new Numbered<>(key.line(), value));
                }
            }
        }
    }

    private void declare(long line, Line.Group group) {
        requireSameSpelling(line, group.group());
        if (!declared) {
            settings = new Numbered<>(line, group);
            declared = true;
        } else {
            settings = new Numbered<>(
                    settings.line(),
                    settings.value()
                            .merge(group)
                            .orElseThrow(() -> new InvalidLine(
                                    "line " + settings.line() + " gives the group " + name + " other settings")));
        }
    }

    private void addMember(long line, Line.Member member) {
        requireSameSpelling(line, member.group());
        if (members.size() == MEMBERS_MAX) {
            throw new InvalidLine("the group " + name + " has more than 100,000 members");
        }
        Numbered<Line.Member> earlier = members.putIfAbsent(member.user(), new Numbered<>(line, member));
        if (earlier != null && !earlier.value().equals(member)) {
            throw new InvalidLine("line " + earlier.line()
                    + (earlier.value().banned() == member.banned()
                            ? " gives this member another role"
                            : " contradicts this line, because a member cannot be banned"));
        }
    }

    /** Routers ignore the case of names, so two groups of the other system would silently become one. */
    private void requireSameSpelling(long line, String group) {
        if (spelling == null) {
            spelling = new Numbered<>(line, group);
        } else if (!spelling.value().equals(group)) {
            throw new InvalidLine("line " + spelling.line() + " spells the group " + group + " as " + spelling.value()
                    + "; names ignore case");
        }
    }

    String name() {
        return name;
    }

    /** Returns the group's own line, or default settings with the number of another of its lines. */
    Numbered<Line.Group> settings() {
        return settings;
    }

    /** Returns the lines of the members and of the bans. */
    Collection<Numbered<Line.Member>> members() {
        return members.values();
    }

    int messages() {
        return messages;
    }

    /** Returns 0 for a group without messages. */
    long lastSentAtMs() {
        return lastSentAtMs;
    }

    /** Returns the first reference to a message that the file lacks. */
    Optional<Numbered<String>> firstLostReply() {
        return lostReplies.stream().findFirst();
    }

    /** Resolves the id of a message in the file. The id of a message in another conversation, as an export can have it, stays. */
    private Optional<MessageId> target(String id) {
        OptionalInt number = numbers.get(id);
        if (number.isPresent()) {
            return Optional.of(new MessageId(name, number.getAsInt()));
        }
        Matcher foreign = MESSAGE_ID.matcher(id);
        try {
            return foreign.matches() && !foreign.group(1).equals(name)
                    ? Optional.of(MessageId.parse(id))
                    : Optional.empty();
        } catch (PeerLinkException e) {
            return Optional.empty();
        }
    }

    /** Returns the next message by time. Messages with the same time keep the file's order. */
    Optional<FileMessage> nextMessage() {
        if (!items.isAt(name)) {
            return Optional.empty();
        }
        Spool.Item item = items.next();
        Line.Message message = (Line.Message) LineParser.parse(item.value());
        return Optional.of(new FileMessage(
                item.key().line(), ++taken, message, message.inReplyTo().flatMap(this::target)));
    }

    void skipMessages() {
        while (items.isAt(name)) {
            items.next();
        }
    }
}
