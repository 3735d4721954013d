package io.peerlink.cli.transfer.export;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.FollowEvent;
import io.peerlink.client.FollowHandler;
import io.peerlink.client.FollowStore;
import io.peerlink.client.GroupMember;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IssuerUser;
import io.peerlink.client.Move;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.UserRole;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes a follower's events as the lines that an import reads. A user's line precedes the first line that names it. One thread at a time. */
public final class IssuerExport implements FollowHandler {
    private static final int RECENT_USERS_MAX = 10_000;
    private static final int LOOKUPS_IN_FLIGHT_MAX = 100;

    /** An import takes a time of up to one day ahead. The last hour allows for another machine's clock. */
    private static final Duration AHEAD_MAX = Duration.ofHours(23);

    private final BackEnd backEnd;
    private final InstantSource clock;
    private final String self;
    private final Duration defaultRetention;
    private final Consumer<JsonObject> lines;
    private final Consumer<String> notes;
    /** The users whose lines need not be repeated for a message. */
    private final Set<String> described = new HashSet<>();

    private final boolean repeatsUsers;
    private final ReactorPages reactors;

    private boolean hasLimitedTime;

    /** @param repeatsUsers whether each group's line comes with the current lines of its members, as a long-running export needs */
    public IssuerExport(
            BackEnd backEnd,
            InstantSource clock,
            String self,
            Duration defaultRetention,
            boolean repeatsUsers,
            Consumer<JsonObject> lines,
            Consumer<String> notes) {
        this.backEnd = backEnd;
        this.clock = clock;
        this.reactors = new ReactorPages(backEnd);
        this.self = self;
        this.defaultRetention = defaultRetention;
        this.repeatsUsers = repeatsUsers;
        this.lines = lines;
        this.notes = notes;
    }

    /** Returns a store for a single export, which needs no position. It takes no memory for each group. */
    public static FollowStore withoutState() {
        return new FollowStore() {
            @Override
            public Optional<String> get(String key) {
                return Optional.empty();
            }

            @Override
            public void put(String key, String value) {}

            @Override
            public Collection<String> keys() {
                return List.of();
            }
        };
    }

    /** Writes the secrets for the issuer's names, if it has any. With them, the subjects of its users select their names in another cluster. */
    public void writeIssuer() {
        List<String> secrets = backEnd.move().nameSecrets().join();
        if (!secrets.isEmpty()) {
            JsonObject line = new JsonObject();
            line.addProperty("type", "issuer");
            line.add("name_secrets", array(secrets));
            lines.accept(line);
        }
    }

    /** Writes the users that no group has named, so that a move keeps their restrictions too. */
    public void writeOtherUsers() {
        String cursor = "";
        do {
            Page<String> page = backEnd.move().users(cursor).join();
            describe(page.items());
            cursor = page.cursor();
        } while (!cursor.isEmpty());
    }

    @Override
    public void onEvent(FollowEvent event) {
        switch (event) {
            case FollowEvent.Message next -> message("message", next.group(), next.message());
            case FollowEvent.Changed changed -> message("changed", changed.group(), changed.message());
            case FollowEvent.Group group -> group(group);
            case FollowEvent.Reset(String group, long after) -> {
                // After an erasure, the sender's next line must replace its profile.
                described.clear();
                JsonObject line = line("reset", group);
                line.addProperty("after", after);
                lines.accept(line);
            }
            case FollowEvent.Gap(String group, long first, long last) -> {
                JsonObject line = line("gap", group);
                line.addProperty("first", first);
                line.addProperty("last", last);
                lines.accept(line);
            }
            case FollowEvent.Deleted(String group) -> {
                JsonObject line = line("group", group);
                line.addProperty("deleted", true);
                lines.accept(line);
            }
        }
    }

    private void group(FollowEvent.Group group) {
        SortedSet<String> bans =
                new TreeSet<>(ifListed(() -> backEnd.bans(group.group()).join()));
        List<String> members = group.members().stream().map(GroupMember::peer).toList();
        List<String> pairUsers = group.info().pair() && members.size() < 2
                ? ifListed(() -> backEnd.pairUsers(group.group()).join()).stream()
                        .sorted()
                        .toList()
                : List.of();
        Move.Restrictions restrictions =
                backEnd.move().restrictions(group.group()).join();
        List<String> users = Stream.of(members, bans, pairUsers, restrictions.formerReaders())
                .flatMap(Collection::stream)
                .distinct()
                .toList();
        if (repeatsUsers) {
            users.forEach(described::remove);
        }
        describe(users);
        JsonObject line = line("group", group.group());
        addIf(line, "title", !group.info().title().isEmpty(), group.info().title());
        addIf(line, "topic", !group.info().topic().isEmpty(), group.info().topic());
        addIf(line, "retention", !group.retention().equals(defaultRetention), Durations.format(group.retention()));
        line.addProperty("history", group.info().sharedHistory() ? "shared" : "joined");
        boolean sharesAll = group.info().sharedHistory() && restrictions.sharedAfter() == 0;
        if (group.info().sharedHistory() && !sharesAll) {
            line.addProperty("shared_after", restrictions.sharedAfter());
        }
        if (!restrictions.formerReaders().isEmpty()) {
            line.add("former_readers", array(restrictions.formerReaders()));
        }
        addIfTrue(line, "announcements", group.info().announcements());
        addIfTrue(line, "channel", group.info().channel());
        addIfTrue(line, "pair", group.info().pair());
        if (!members.containsAll(pairUsers)) {
            line.add("pair_users", array(pairUsers));
        }
        if (!group.info().isPrivate()) {
            line.addProperty("private", false);
        }
        lines.accept(line);
        for (GroupMember member : group.members()) {
            Long visibleAfter = restrictions.visibleAfter().get(member.peer());
            // The bans and the restrictions were read after the members, so they are newer.
            if (bans.contains(member.peer()) || (!sharesAll && visibleAfter == null)) {
                continue;
            }
            JsonObject membership = line("member", group.group());
            membership.addProperty("user", member.peer());
            membership.addProperty("role", member.role().name().toLowerCase(Locale.ROOT));
            if (!sharesAll) {
                membership.addProperty("visible_after", visibleAfter);
            }
            lines.accept(membership);
        }
        for (String user : bans) {
            JsonObject ban = line("ban", group.group());
            ban.addProperty("user", user);
            lines.accept(ban);
        }
    }

    /** Returns an empty list if the call's group or user is gone. */
    private static <T> List<T> ifListed(Supplier<List<T>> call) {
        try {
            return call.get();
        } catch (CompletionException e) {
            if (e.getCause() instanceof PeerLinkException refusal && refusal.code() == ErrorCode.UNKNOWN_NAME) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public void onUserErased(String name) {
        described.remove(name);
        describe(List.of(name));
    }

    private void message(String type, String group, HistoryMessage message) {
        List<BackEnd.Reactor> reacted = message.reactions().isEmpty()
                ? List.of()
                : ifListed(() -> reactors.of(message, type.equals("message") && !repeatsUsers));
        describe(Stream.of(
                        Stream.of(message.from()),
                        message.mentions().stream(),
                        reacted.stream().map(BackEnd.Reactor::peer))
                .flatMap(users -> users)
                .distinct()
                .toList());
        JsonObject line = line(type, group);
        line.addProperty("id", message.id().toString());
        line.addProperty("sender", message.from());
        line.addProperty("sent_at", importable(message.sentAt()));
        addIfTrue(line, "imported", message.isImported());
        addIfTrue(line, "retracted", message.isRetracted());
        message.thread().ifPresent(root -> line.addProperty("thread", group + "/" + root));
        if (!message.isRetracted()) {
            addContent(line, message);
        }
        lines.accept(line);
        reactions(group, message, reacted);
    }

    /** The routers' clocks may have been days ahead. One limit for all later times keeps the order of the messages. */
    private String importable(Instant time) {
        Instant limit = clock.instant().plus(AHEAD_MAX).truncatedTo(ChronoUnit.MILLIS);
        if (!time.isAfter(limit)) {
            return time.toString();
        }
        if (!hasLimitedTime) {
            hasLimitedTime = true;
            notes.accept(
                    "warning: a message has the time " + time
                            + ", so a clock was wrong; the export limits each time to 23 hours from now, because an import refuses later ones");
        }
        return limit.toString();
    }

    /** Keeps the order of the message's keys. */
    private void reactions(String group, HistoryMessage message, List<BackEnd.Reactor> reacted) {
        message.reactions().forEach(reaction -> {
            for (BackEnd.Reactor reactor : reacted) {
                if (reactor.keys().contains(reaction.key())) {
                    JsonObject line = line("reaction", group);
                    line.addProperty("message", message.id().toString());
                    line.addProperty("user", reactor.peer());
                    line.addProperty("key", reaction.key());
                    lines.accept(line);
                }
            }
        });
    }

    private void addContent(JsonObject line, HistoryMessage message) {
        String type = message.contentType();
        ByteString body = ByteString.copyFrom(message.body());
        // An import labels a text as UTF-8, so a body in another charset must stay bytes.
        boolean isText = body.isValidUtf8() && BodyCharset.labelledUtf8(type).equals(type);
        line.addProperty(
                isText ? "text" : "body_base64",
                isText ? body.toStringUtf8() : Base64.getEncoder().encodeToString(message.body()));
        addIf(line, "content_type", !isText || !type.equals(OutgoingMessage.TEXT), type);
        if (!message.headers().isEmpty()) {
            JsonObject headers = new JsonObject();
            message.headers().forEach(headers::addProperty);
            line.add("headers", headers);
        }
        message.inReplyTo().ifPresent(id -> line.addProperty("in_reply_to", id.toString()));
        if (!message.mentions().isEmpty()) {
            line.add("mentions", array(message.mentions()));
        }
        message.editedAt().ifPresent(time -> line.addProperty("edited_at", importable(time)));
        if (!message.reactions().isEmpty()) {
            JsonObject counts = new JsonObject();
            message.reactions().forEach(reaction -> counts.addProperty(reaction.key(), reaction.count()));
            line.add("reactions", counts);
        }
    }

    private void describe(List<String> users) {
        if (described.size() >= RECENT_USERS_MAX) {
            described.clear();
        }
        List<String> missing =
                users.stream().filter(user -> !described.contains(user)).toList();
        for (int from = 0; from < missing.size(); from += LOOKUPS_IN_FLIGHT_MAX) {
            List<String> part = missing.subList(from, Math.min(missing.size(), from + LOOKUPS_IN_FLIGHT_MAX));
            List<CompletableFuture<List<String>>> blocks =
                    part.stream().map(backEnd::blocks).toList();
            List<JsonObject> userLines = writeUsers(part);
            described.addAll(part);
            for (int i = 0; i < part.size(); i++) {
                if (!userLines.get(i).has("outsider") && !part.get(i).equals(self)) {
                    writeBlocks(part.get(i), ifListed(blocks.get(i)::join));
                }
            }
        }
    }

    private List<JsonObject> writeUsers(List<String> users) {
        List<JsonObject> written = users.stream().map(this::userLine).toList().stream()
                .map(CompletableFuture::join)
                .toList();
        written.forEach(lines);
        return written;
    }

    /** A blocked user gets its line here, and its own blocks when it is described. */
    private void writeBlocks(String user, List<String> blocked) {
        for (String other : blocked) {
            if (!described.contains(other)) {
                writeUsers(List.of(other));
            }
            JsonObject line = new JsonObject();
            line.addProperty("type", "block");
            line.addProperty("user", user);
            line.addProperty("blocked", other);
            lines.accept(line);
        }
    }

    private CompletableFuture<JsonObject> userLine(String name) {
        JsonObject line = new JsonObject();
        line.addProperty("type", "user");
        line.addProperty("name", name);
        if (name.equals(self)) {
            line.addProperty("back_end", true);
            return CompletableFuture.completedFuture(line);
        }
        return backEnd.move().user(name).handle((user, failure) -> {
            if (failure != null
                    && !(failure.getCause() instanceof PeerLinkException refusal
                            && refusal.code() == ErrorCode.UNKNOWN_NAME)) {
                throw new CompletionException(failure.getCause());
            }
            // If the issuer derives all names, an outsider's name can be the subject of a user.
            if (user == null || !user.user().name().equals(name)) {
                line.addProperty("outsider", true);
            } else {
                addUser(line, user);
            }
            return line;
        });
    }

    private static void addUser(JsonObject line, Move.User details) {
        IssuerUser user = details.user();
        user.profile().ifPresent(profile -> {
            line.addProperty("display_name", profile.displayName());
            addIf(line, "description", !profile.description().isEmpty(), profile.description());
            if (!profile.tags().isEmpty()) {
                line.add("tags", array(profile.tags()));
            }
            line.addProperty("listed", profile.listed());
        });
        if (details.staysUnlisted()) {
            line.addProperty("listed", false);
        }
        addIf(line, "role", details.role() == UserRole.GUEST, "guest");
        addIfTrue(line, "presence_hidden", details.presenceHidden());
        addIfTrue(line, "locked", details.locked());
        addIfTrue(line, "suspended", user.suspended());
        addIfTrue(line, "erased", user.erased());
    }

    private static JsonObject line(String type, String group) {
        JsonObject line = new JsonObject();
        line.addProperty("type", type);
        line.addProperty("group", group);
        return line;
    }

    private static JsonArray array(List<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }

    private static void addIf(JsonObject line, String field, boolean condition, String value) {
        if (condition) {
            line.addProperty(field, value);
        }
    }

    private static void addIfTrue(JsonObject line, String field, boolean flag) {
        if (flag) {
            line.addProperty(field, true);
        }
    }
}
