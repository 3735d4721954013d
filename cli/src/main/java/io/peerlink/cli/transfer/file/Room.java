package io.peerlink.cli.transfer.file;

import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** All lines about one group, read from the sorted spool. Its messages stay in the spool until one thread takes them with {@link #nextMessage}. */
public final class Room {
    // The kinds of a group's items, in the order of reading. The ids precede the messages, so that a reply can name a
    // later message.
    private static final int SETTINGS = 0;
    private static final int MEMBER = 1;
    private static final int ID = 2;
    private static final int REPLY = 3;
    private static final int REACTION = 4;
    private static final int MESSAGE = 5;
    /** Separates the parts of an item. No id, name or key has a control character. */
    private static final String TAB = "\t";
    /** Bounds the memory of one group. It is five times the routers' default limit. */
    private static final int MEMBERS_MAX = 100_000;

    private static final Pattern MESSAGE_ID = Pattern.compile("([a-z0-9._~-]{1,129})/([1-9][0-9]{0,17})");

    private final Spool.Cursor items;
    private final String name;
    private final SortedMap<String, Numbered<Line.Member>> members = new TreeMap<>();
    private final MessageNumbers numbers =
            new MessageNumbers(Runtime.getRuntime().maxMemory() / 4);
    private final RoomThreads threads =
            new RoomThreads(numbers, Runtime.getRuntime().maxMemory() / 16);
    private final RoomReactions reactions =
            new RoomReactions(Runtime.getRuntime().maxMemory() / 4);
    /** Each warning by its text, with the first line that it concerns. */
    private final Map<String, Long> warnings = new LinkedHashMap<>();
    /** The members and senders of a room for two. */
    private final Set<String> pairUsers = new HashSet<>();

    private final HistoryLimits limits = new HistoryLimits();
    private final Predicate<String> isBackEnd;
    private Numbered<Line.Group> settings;
    private boolean declared;
    private @Nullable Numbered<String> spelling;
    private int messages;
    private int taken;
    private long lastSentAtMs;

    /** Adds a line about a group to a spool. */
    static void add(Spool spool, long number, Line.OfGroup line, String text) {
        String name = line.group().toLowerCase(Locale.ROOT);
        switch (line) {
            case Line.Message message -> {
                long time = ChronoUnit.MICROS.between(Instant.EPOCH, message.sentAt());
                spool.add(
                        new Spool.Key(name, ID, time, number),
                        String.join(
                                TAB,
                                line.group(),
                                message.sender(),
                                message.id().orElse(""),
                                message.thread().orElse("")));
                message.inReplyTo().ifPresent(id -> spool.add(new Spool.Key(name, REPLY, 0, number), id));
                spool.add(new Spool.Key(name, MESSAGE, time, number), text);
            }
            case Line.Reaction reaction ->
                spool.add(
                        new Spool.Key(name, REACTION, 0, number),
                        String.join(TAB, line.group(), reaction.message(), reaction.key(), reaction.user()));
            default -> spool.add(new Spool.Key(name, line instanceof Line.Member ? MEMBER : SETTINGS, 0, number), text);
        }
    }

    /** Reads the next group up to its messages, and reports the lines that contradict each other. */
    Room(Spool.Cursor items, Problems problems, Predicate<String> isBackEnd) {
        Spool.Key first = items.peek().orElseThrow();
        this.items = items;
        this.isBackEnd = isBackEnd;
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
        Line.Group group = settings.value();
        if (group.isChannel()
                && (group.isPair()
                        || !group.sharedHistory().orElse(true)
                        || group.sharedAfter().isPresent())) {
            problems.invalid(settings.line(), "a channel always shares its history, and cannot be a room for two");
        }
        members.values().forEach(member -> checkLimit(member, problems));
    }

    /** A limit that the import cannot apply must not be lost silently. */
    private void checkLimit(Numbered<Line.Member> line, Problems problems) {
        Line.Member member = line.value();
        if (member.visibleAfter().isEmpty()) {
            if (messages > 0 && !member.banned() && visibleAfter(member).isPresent()) {
                warnings.putIfAbsent(
                        "a member without visible_after can read all imported messages of its group", line.line());
            }
        } else if (visibleAfter(member).isEmpty()) {
            problems.invalid(
                    line.line(), "visible_after needs a group with \"history\": \"joined\" or with shared_after");
        }
    }

    private void read(Spool.Key key, String value) {
        switch (key.kind()) {
            case SETTINGS -> declare(key.line(), (Line.Group) LineParser.parse(value));
            case MEMBER -> addMember(key.line(), (Line.Member) LineParser.parse(value));
            case ID -> addMessage(key, value.split(TAB, -1));
            case REACTION -> addReaction(key.line(), value.split(TAB, -1));
            default -> {
                if (target(value).isEmpty()) {
                    warnings.putIfAbsent(
                            "in_reply_to is dropped where the group has no message with that id", key.line());
                }
            }
        }
    }

    private void addMessage(Spool.Key key, String[] parts) {
        messages++;
        lastSentAtMs = key.time() / 1_000;
        requireSameSpelling(key.line(), parts[0]);
        if (!parts[2].isEmpty()) {
            numbers.put(parts[2], messages);
        }
        if (!parts[3].isEmpty() && !threads.add(messages, parts[3])) {
            warnings.putIfAbsent(
                    "the first reply becomes the root of a thread whose root is missing or later", key.line());
        }
        requirePlace(parts[1]);
        limits.addMessage(parts[2], messages);
    }

    private void addReaction(long line, String[] parts) {
        requireSameSpelling(line, parts[0]);
        numbers.get(parts[1])
                .ifPresentOrElse(
                        message -> reactions.add(message, parts[2], parts[3]),
                        () -> warnings.putIfAbsent(
                                "a reaction is dropped where the group has no message with that id", line));
    }

    /** Reports only the first user that a room for two cannot take. */
    private void requirePlace(String user) {
        if (settings.value().isPair()
                && !isBackEnd.test(user)
                && pairUsers.size() <= 2
                && pairUsers.add(user)
                && pairUsers.size() > 2) {
            throw new InvalidLine(InvalidLine.quote(user) + " is the third user of " + name
                    + ", which is a room for two; if one of them is your back end, give it a user line with back_end");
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
        group.pairUsers().forEach(this::requirePlace);
        group.sharedAfter().ifPresent(limits::addLimit);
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
        member.visibleAfter().ifPresent(limits::addLimit);
        if (!member.banned()) {
            requirePlace(member.user());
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

    public String name() {
        return name;
    }

    /** Returns the group's own line, or default settings with the number of another of its lines. */
    public Numbered<Line.Group> settings() {
        return settings;
    }

    /** Returns the lines of the members and of the bans. */
    public Collection<Numbered<Line.Member>> members() {
        return members.values();
    }

    public int messages() {
        return messages;
    }

    /** Returns the new number after which the shared history starts. */
    public long sharedAfter() {
        return limits.translate(settings.value().sharedAfter().orElse(0L));
    }

    /** Returns the new number after which a member can read, unless the group shares its whole history. */
    public Optional<Long> visibleAfter(Line.Member member) {
        return settings.value().sharedHistory().orElse(true)
                        && settings.value().sharedAfter().isEmpty()
                ? Optional.empty()
                : Optional.of(limits.translate(member.visibleAfter().orElse(0L)));
    }

    /** Returns 0 for a group without messages. */
    public long lastSentAtMs() {
        return lastSentAtMs;
    }

    /** Returns what the import drops or changes in this group, each with the first line that it concerns. */
    Map<String, Long> warnings() {
        reactions
                .firstOverLimit()
                .ifPresent(message -> warnings.putIfAbsent(
                        "a message keeps only its first 20 reaction keys and 5,000 reactions", settings.line()));
        return warnings;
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
    public Optional<FileMessage> nextMessage() {
        if (!items.isAt(name)) {
            return Optional.empty();
        }
        Spool.Item item = items.next();
        Line.Message message = (Line.Message) LineParser.parse(item.value());
        taken++;
        return Optional.of(new FileMessage(
                item.key().line(),
                taken,
                message,
                message.inReplyTo().flatMap(this::target),
                threads.rootOf(taken),
                message.content().isPresent() ? reactions.of(taken) : Map.of()));
    }

    void skipMessages() {
        while (items.isAt(name)) {
            items.next();
        }
    }
}
