package io.peerlink.cli.transfer.slack;

import static io.peerlink.text.FieldLimits.DESCRIPTION_MAX;
import static io.peerlink.text.FieldLimits.DISPLAY_NAME_MAX;

import com.google.gson.JsonObject;
import io.peerlink.cli.transfer.file.InvalidLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Knows the names of a Slack export's users, guests and bots, and writes the line of each one before the first line that names it. */
final class SlackUsers {
    /** The name that stands for the back end. No Slack id or email address has this form. */
    private static final String BACK_END = "slack-apps";
    /** Bounds the memory. */
    private static final int USERS_MAX = 1_000_000;

    private final SlackLines lines;
    private final boolean byEmail;
    /** The subject of each id that has its line. */
    private final Map<String, String> subjects = new HashMap<>();

    private final Map<String, String> names = new HashMap<>(Map.of("USLACKBOT", "Slackbot"));
    /** The account name of each listed user. */
    private final Map<String, String> handles = new HashMap<>();

    private final Set<String> emails = new HashSet<>();
    /** The name on the first message of each unlisted sender. Version 0.7.0 showed it for all messages with that id. */
    private final Map<String, String> firstNames = new HashMap<>();

    private final Map<String, String> formerSubjects = new HashMap<>();

    /**
     * Who wrote a message.
     *
     * @param poster the id of the user or bot that posted it
     * @param alias the name that Slack shows in place of the poster's, such as that of a person behind a bridge
     */
    record Author(Optional<String> poster, Optional<String> alias) {}

    SlackUsers(SlackLines lines, boolean byEmail) {
        this.lines = lines;
        this.byEmail = byEmail;
    }

    /** Takes an entry of a list of users. */
    void add(SlackObject user) {
        SlackObject profile = user.object("profile");
        user.text("id").filter(id -> !subjects.containsKey(id)).ifPresent(id -> {
            Optional<String> email = profile.text("email").filter(address -> byEmail && emails.add(address));
            lines.omit(
                    "users without an email address of their own, whose subject is their id",
                    byEmail && email.isEmpty() && !user.flag("is_bot") ? 1 : 0);
            Optional<String> name = profile.text("display_name", "real_name").or(() -> user.text("real_name", "name"));
            names.put(id, label(name.orElse(id)));
            learn(profile.text("bot_id"), name);
            handles.put(id, user.text("name").orElse(""));
            JsonObject line = declare(id, email.orElse(id), name(id).orElse(id));
            profile.text("title")
                    .ifPresent(title -> line.addProperty("description", SlackLines.label(title, DESCRIPTION_MAX)));
            if (user.flag("deleted")) {
                line.addProperty("suspended", true);
            }
            if (Stream.of("is_restricted", "is_ultra_restricted", "is_stranger").anyMatch(user::flag)) {
                line.addProperty("role", "guest");
            }
            lines.write(line);
        });
    }

    /** Bots and the guests from other workspaces are missing from the lists of users, but their messages have their names. */
    void learnNames(SlackObject message) {
        Optional<String> botName = message.object("bot_profile").text("name");
        learn(message.text("user"), profileName(message));
        learn(message.text("bot_id"), botName);
        // A person who posts through an app has a profile on the message.
        if (profileName(message).isEmpty()) {
            learn(message.text("user"), botName);
        }
    }

    private static Optional<String> profileName(SlackObject message) {
        return message.object("user_profile").text("display_name", "real_name", "name");
    }

    private void learn(Optional<String> id, Optional<String> name) {
        if (id.isPresent() && name.isPresent()) {
            names.putIfAbsent(id.get(), label(name.get()));
            requireRoom(names);
        }
    }

    private static String label(String name) {
        return SlackLines.label(name, DISPLAY_NAME_MAX);
    }

    private static void requireRoom(Map<String, String> users) {
        if (users.size() > USERS_MAX) {
            throw new InvalidLine("the export has more than 1,000,000 users");
        }
    }

    /** Returns the display name of a user or bot, if the export has one. */
    Optional<String> name(String id) {
        return Optional.ofNullable(names.get(id));
    }

    /** Returns true if a mention of this id names somebody who is in the export. */
    boolean knows(String id) {
        return names.containsKey(id) || subjects.containsKey(id);
    }

    Author authorOf(SlackObject message) {
        String subtype = message.text("subtype").orElse("");
        Optional<String> commenter = message.object("comment").text("user");
        Optional<String> poster = (subtype.equals("file_comment") ? commenter : Optional.<String>empty())
                .or(() -> message.text("user"))
                .or(() -> commenter)
                .or(() -> message.text("bot_id"));
        // An old upload repeats its user's own name in this field.
        boolean isOfApp = poster.isEmpty()
                || message.text("bot_id").isPresent()
                || subtype.equals("bot_message")
                || message.flag("display_as_bot");
        Optional<String> username =
                message.text("username").filter(name -> !name.startsWith("<@")).map(SlackUsers::label);
        boolean isUnnamed = poster.flatMap(this::name).isEmpty();
        return new Author(
                poster, username.filter(name -> !name.isEmpty() && (isOfApp || isUnnamed) && !isOwnName(poster, name)));
    }

    private boolean isOwnName(Optional<String> poster, String name) {
        return poster.stream()
                .flatMap(id -> Stream.of(names.get(id), handles.get(id)))
                .anyMatch(name::equalsIgnoreCase);
    }

    /** Returns the subject of a message's author. Each alias of a poster is a user of its own. */
    String subject(Author author, SlackObject message) {
        author.poster()
                .filter(id -> !handles.containsKey(id))
                .ifPresent(id -> firstNames.computeIfAbsent(
                        id,
                        _ -> label(profileName(message)
                                .or(() -> message.object("bot_profile").text("name"))
                                .or(() -> message.text("username"))
                                .orElse(id))));
        if (author.alias().isEmpty()) {
            return author.poster().map(this::subject).orElseGet(this::backEnd);
        }
        String alias = author.alias().get();
        // No id or email address has a space, so nobody can sign in as this user.
        String subject = author.poster().orElse("bot") + " as " + alias.replaceAll("\\ufeff|\\p{Z}$", "_");
        if (!subjects.containsKey(subject)) {
            JsonObject line = declareUnlisted(subject, alias);
            line.addProperty(
                    "description",
                    "Posted in Slack through "
                            + author.poster().flatMap(this::name).orElse("an app"));
            lines.write(line);
            author.poster()
                    .filter(id -> alias.equals(firstNames.get(id)))
                    .ifPresent(id -> formerSubjects.put(subject, id));
        }
        return subject;
    }

    /** Returns the subject that version 0.7.0 gave to an alias, if it showed that alias. */
    Optional<String> formerSubject(String subject) {
        return Optional.ofNullable(formerSubjects.get(subject));
    }

    String subject(String id) {
        if (!subjects.containsKey(id)) {
            lines.write(declareUnlisted(id, name(id).orElse(label(id))));
        }
        return subjects.getOrDefault(id, id);
    }

    /** Returns the name of the back end, for a message that no user can be the sender of. */
    String backEnd() {
        if (subjects.putIfAbsent(BACK_END, BACK_END) == null) {
            JsonObject line = SlackLines.line("user", "subject", BACK_END);
            line.addProperty("back_end", true);
            lines.write(line);
        }
        return BACK_END;
    }

    private JsonObject declareUnlisted(String id, String displayName) {
        JsonObject line = declare(id, id, displayName);
        line.addProperty("listed", false);
        // It never belonged to the workspace, so a sign-in link must not open all channels to it.
        line.addProperty("role", "guest");
        return line;
    }

    private JsonObject declare(String id, String subject, String displayName) {
        subjects.put(id, subject);
        requireRoom(subjects);
        return SlackLines.line("user", "subject", subject, "display_name", displayName);
    }
}
