package io.peerlink.cli.transfer.file;

import static io.peerlink.text.FieldLimits.CONTENT_TYPE_LENGTH_MAX;
import static io.peerlink.text.FieldLimits.DESCRIPTION_MAX;
import static io.peerlink.text.FieldLimits.DISPLAY_NAME_MAX;
import static io.peerlink.text.FieldLimits.MENTIONS_MAX;
import static io.peerlink.text.FieldLimits.TAGS_MAX;
import static io.peerlink.text.FieldLimits.TITLE_MAX;
import static io.peerlink.text.FieldLimits.TOPIC_MAX;

import com.google.protobuf.ByteString;
import io.peerlink.client.GroupRole;
import io.peerlink.client.UserRole;
import io.peerlink.client.encryption.ContentMetadata;
import io.peerlink.protocol.v1.Header;
import io.peerlink.text.BodyCharset;
import io.peerlink.text.Durations;
import io.peerlink.text.IssuerNames;
import io.peerlink.text.KeyText;
import io.peerlink.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses one line of an import, and applies every limit that does not depend on other lines or on the routers' configuration. Stateless. */
public final class LineParser {
    private static final List<String> USER = List.of(
            "subject",
            "name",
            "display_name",
            "description",
            "tags",
            "listed",
            "suspended",
            "role",
            "presence_hidden",
            "locked",
            "erased",
            "back_end",
            "outsider");
    private static final List<String> GROUP = List.of(
            "group",
            "title",
            "topic",
            "retention",
            "history",
            "announcements",
            "private",
            "channel",
            "pair",
            "pair_users",
            "shared_after",
            "former_readers",
            "deleted");
    private static final List<String> MEMBER = List.of("group", "user", "role", "visible_after");
    private static final List<String> BAN = List.of("group", "user");
    private static final List<String> BLOCK = List.of("user", "blocked");
    private static final List<String> REACTION = List.of("group", "message", "user", "key");
    private static final List<String> MESSAGE = List.of(
            "group",
            "id",
            "sender",
            "sent_at",
            "text",
            "body_base64",
            "content_type",
            "headers",
            "in_reply_to",
            "thread",
            "mentions",
            "retracted",
            "imported",
            "edited_at",
            "reactions");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final Pattern STRAY = Pattern.compile("[\\p{Cc}\\ufeff]|^\\p{Z}|\\p{Z}$");
    private static final Pattern EPOCH_TIME = Pattern.compile("-?[0-9]+(\\.[0-9]+)?([eE][+-]?[0-9]+)?");
    private static final Pattern SECRET = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int ID_LENGTH_MAX = 255;

    private LineParser() {}

    /** @throws InvalidLine with the cause */
    static Line parse(String text) {
        LineFields fields = new LineFields(text);
        String type = fields.text("type").orElseThrow(() -> LineFields.missing("type"));
        return switch (type) {
            case "issuer" -> issuer(fields);
            case "user" -> user(fields);
            case "group" -> group(fields);
            case "member" -> member(fields);
            case "ban" -> ban(fields);
            case "message" -> message(fields);
            case "reaction" -> reaction(fields);
            case "block" -> block(fields);
            case "gap" -> new Line.Ignored();
            case "changed", "reset" ->
                throw new InvalidLine("a line of the type " + type
                        + " updates an earlier export; import an export that was made without --state");
            default ->
                throw new InvalidLine("unknown type " + InvalidLine.quote(type)
                        + "; use user, block, group, member, ban, message or reaction");
        };
    }

    private static Line issuer(LineFields fields) {
        fields.requireOnly(List.of("name_secrets"));
        List<String> secrets = fields.texts("name_secrets").orElse(List.of());
        if (!secrets.stream().allMatch(secret -> SECRET.matcher(secret).matches())) {
            throw new InvalidLine(
                    "each of name_secrets must have 64 hexadecimal digits; copy the line from the export");
        }
        return new Line.Issuer(secrets);
    }

    private static Line user(LineFields fields) {
        fields.requireOnly(USER);
        boolean byName = fields.has("name");
        if (byName == fields.has("subject")) {
            throw new InvalidLine(
                    "a user needs either subject, from its JWTs, or name, from an export; a person's name belongs in display_name");
        }
        String user = subject(fields, byName ? "name" : "subject");
        if (byName && !IssuerNames.isPlain(user)) {
            throw new InvalidLine("name " + InvalidLine.quote(user)
                    + " is not a peer name in lower case; give the user's id as subject");
        }
        if (fields.flag("outsider").orElse(false)) {
            throw new InvalidLine(InvalidLine.quote(user)
                    + " was not a user of the exported issuer; remove the field outsider to make it one, or"
                    + " rename that field to back_end to import its messages as the back end's");
        }
        return new Line.User(
                user,
                byName,
                fields.flag("back_end").orElse(false),
                fields.text("display_name").map(text -> label("display_name", text, DISPLAY_NAME_MAX)),
                fields.text("description").map(LineParser::description),
                fields.texts("tags").map(LineParser::tags),
                fields.flag("listed"),
                // Neither an erased nor a locked user may sign in.
                fields.flag("erased")
                        .filter(erased -> erased)
                        .or(() -> fields.flag("locked").filter(locked -> locked))
                        .or(() -> fields.flag("suspended")),
                fields.text("role").map(LineParser::userRole),
                fields.flag("presence_hidden").filter(hidden -> hidden),
                List.of());
    }

    private static UserRole userRole(String text) {
        return Stream.of(UserRole.values())
                .filter(role -> role.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(
                        () -> new InvalidLine("a user's role must be member or guest, not " + InvalidLine.quote(text)));
    }

    private static Line block(LineFields fields) {
        fields.requireOnly(BLOCK);
        Line.Block block = new Line.Block(subject(fields, "user"), subject(fields, "blocked"));
        if (block.user().equals(block.blocked())) {
            throw new InvalidLine("a user cannot block itself");
        }
        return block;
    }

    private static String description(String text) {
        String description = text.replace("\r\n", "\n");
        label("description", description.replace('\n', ' '), DESCRIPTION_MAX);
        return description;
    }

    /** Returns the tags as the routers store them. */
    private static List<String> tags(List<String> tags) {
        if (tags.size() > TAGS_MAX) {
            throw new InvalidLine("a user can have at most " + TAGS_MAX + " tags");
        }
        return tags.stream()
                .map(tag -> name("the tag", tag).toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private static Line group(LineFields fields) {
        fields.requireOnly(GROUP);
        return new Line.Group(
                groupName(fields),
                fields.text("title").map(text -> label("title", text, TITLE_MAX)),
                fields.text("topic").map(text -> label("topic", text, TOPIC_MAX)),
                fields.text("retention").map(LineParser::retention),
                fields.text("history").map(LineParser::isShared),
                fields.flag("announcements"),
                fields.flag("private"),
                fields.flag("channel"),
                fields.flag("pair"),
                pairUsers(fields),
                number(fields, "shared_after"),
                fields.ids("former_readers").stream()
                        .map(user -> subject("the user", user))
                        .distinct()
                        .toList(),
                fields.flag("deleted").orElse(false));
    }

    private static List<String> pairUsers(LineFields fields) {
        List<String> users = fields.ids("pair_users").stream()
                .map(user -> subject("the user", user))
                .distinct()
                .sorted()
                .toList();
        if (users.size() > (fields.flag("pair").orElse(false) ? 2 : 0)) {
            throw new InvalidLine("pair_users has at most two users, and needs \"pair\": true");
        }
        return users;
    }

    private static Optional<Long> number(LineFields fields, String name) {
        Optional<String> text = fields.id(name);
        if (text.isPresent() && !NUMBER.matcher(text.get()).matches()) {
            throw new InvalidLine(name + " must be 0 or the number of a message, not " + InvalidLine.quote(text.get()));
        }
        return text.map(Long::valueOf);
    }

    private static boolean isShared(String history) {
        if (!List.of("shared", "joined").contains(history)) {
            throw new InvalidLine("history must be shared or joined, not " + InvalidLine.quote(history));
        }
        return history.equals("shared");
    }

    private static Duration retention(String text) {
        return Durations.parse(text)
                .filter(time -> time.toSeconds() >= 1)
                .orElseThrow(() -> new InvalidLine(
                        "retention " + InvalidLine.quote(text) + " is not a duration of at least 1s, such as 3650d"));
    }

    private static Line member(LineFields fields) {
        fields.requireOnly(MEMBER);
        return new Line.Member(
                groupName(fields),
                subject(fields, "user"),
                fields.text("role").map(LineParser::role),
                number(fields, "visible_after"),
                false);
    }

    private static Line ban(LineFields fields) {
        fields.requireOnly(BAN);
        return new Line.Member(groupName(fields), subject(fields, "user"), Optional.empty(), Optional.empty(), true);
    }

    private static GroupRole role(String text) {
        return Stream.of(GroupRole.values())
                .filter(role -> role.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() ->
                        new InvalidLine("role must be reader, member, admin or owner, not " + InvalidLine.quote(text)));
    }

    private static Line message(LineFields fields) {
        fields.requireOnly(MESSAGE);
        boolean retracted = fields.flag("retracted").orElse(false);
        if (retracted && (!fields.text("text").orElse("").isEmpty() || fields.has("body_base64"))) {
            throw new InvalidLine("a retracted message cannot have a text or a body");
        }
        Optional<Instant> editedAt = retracted ? Optional.empty() : editedAt(fields);
        return new Line.Message(
                groupName(fields),
                messageId(fields, "id"),
                subject(fields, "sender"),
                time(fields, "sent_at"),
                retracted ? Optional.empty() : Optional.of(content(fields)),
                messageId(fields, "in_reply_to").filter(_ -> !retracted),
                messageId(fields, "thread"),
                retracted ? List.of() : mentions(fields),
                editedAt,
                !retracted && editedAt.isEmpty() && fields.has("edited_at"),
                fields.has("reactions"));
    }

    private static List<String> mentions(LineFields fields) {
        List<String> users = fields.ids("mentions").stream()
                .map(user -> subject("the mention", user))
                .distinct()
                .toList();
        if (users.size() > MENTIONS_MAX) {
            throw new InvalidLine("a message can mention at most " + MENTIONS_MAX + " users");
        }
        return users;
    }

    /** An invalid value is ignored. */
    private static Optional<Instant> editedAt(LineFields fields) {
        try {
            return fields.has("edited_at") ? Optional.of(time(fields, "edited_at")) : Optional.empty();
        } catch (InvalidLine e) {
            return Optional.empty();
        }
    }

    private static Line reaction(LineFields fields) {
        fields.requireOnly(REACTION);
        String key = fields.text("key").orElseThrow(() -> LineFields.missing("key"));
        if (!KeyText.isValid(key)) {
            throw new InvalidLine("the key " + InvalidLine.quote(key)
                    + " must be 1 to 64 bytes of UTF-8 without spaces or control characters, and not . or ..");
        }
        return new Line.Reaction(
                groupName(fields),
                messageId(fields, "message").orElseThrow(() -> LineFields.missing("message")),
                subject(fields, "user"),
                key);
    }

    private static Optional<String> messageId(LineFields fields, String field) {
        return fields.id(field).filter(id -> !id.isEmpty()).map(id -> label(field, id, ID_LENGTH_MAX));
    }

    private static Instant time(LineFields fields, String field) {
        String text = fields.textOrNumber(field).orElseThrow(() -> LineFields.missing(field));
        if (EPOCH_TIME.matcher(text).matches()) {
            throw new InvalidLine(field + " " + InvalidLine.quote(text)
                    + " is an epoch time, which does not state its unit; use RFC 3339, such as 2024-03-01T09:00:00+01:00"
                    + " (pandas: date_format=\"iso\")");
        }
        Instant time;
        try {
            time = Times.parse(text, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw new InvalidLine(field + " " + InvalidLine.quote(text) + " " + e.getMessage()
                    + "; use RFC 3339, such as 2024-03-01T09:00:00+01:00");
        }
        if (time.isBefore(Instant.ofEpochMilli(1)) || time.isAfter(Instant.now().plus(Duration.ofDays(1)))) {
            throw new InvalidLine(field + " " + InvalidLine.quote(text)
                    + " must be after the start of 1970, and at most one day ahead");
        }
        return time;
    }

    private static Line.Content content(LineFields fields) {
        Optional<String> text = fields.text("text");
        if (text.isPresent() == fields.has("body_base64")) {
            throw new InvalidLine("a message needs either text or body_base64");
        }
        ByteString body = text.map(ByteString::copyFromUtf8)
                .orElseGet(() -> base64(fields.text("body_base64").orElseThrow()));
        if (body.size() > BODY_BYTES_MAX) {
            throw new InvalidLine(String.format(
                    Locale.ROOT, "the body has %,d bytes, and no router accepts more than 1 MiB", body.size()));
        }
        String type = fields.text("content_type").orElse(body.isValidUtf8() ? "" : "application/octet-stream");
        String contentType = text.isPresent() && !type.isEmpty() ? BodyCharset.labelledUtf8(type) : type;
        if (contentType.length() > CONTENT_TYPE_LENGTH_MAX
                || !contentType.chars().allMatch(c -> c >= ' ' && c <= '~')
                || !BodyCharset.isSupported(contentType)) {
            throw new InvalidLine("content_type must be at most " + CONTENT_TYPE_LENGTH_MAX
                    + " printable ASCII characters, and name a supported charset if any");
        }
        return new Line.Content(body, contentType, headers(fields));
    }

    /** PostgreSQL and MySQL break base64 into lines. */
    private static ByteString base64(String text) {
        try {
            return ByteString.copyFrom(
                    Base64.getDecoder().decode(text.replace("\n", "").replace("\r", "")));
        } catch (IllegalArgumentException e) {
            throw new InvalidLine("body_base64 is not base64");
        }
    }

    private static Map<String, String> headers(LineFields fields) {
        Map<String, String> headers = new LinkedHashMap<>();
        fields.textsByName("headers").forEach((name, value) -> {
            if (headers.put(name.toLowerCase(Locale.ROOT), value) != null) {
                throw new InvalidLine(
                        "the header " + InvalidLine.quote(name) + " appears twice; the names of headers ignore case");
            }
        });
        List<Header> wire = headers.entrySet().stream()
                .map(header -> Header.newBuilder()
                        .setName(header.getKey())
                        .setValue(header.getValue())
                        .build())
                .toList();
        new ContentMetadata(wire, "").validate().ifPresent(fault -> {
            throw new InvalidLine(String.valueOf(fault.getMessage()));
        });
        return headers;
    }

    private static String groupName(LineFields fields) {
        return name("the group", fields.id("group").orElseThrow(() -> LineFields.missing("group")));
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    private static String name(String what, String text) {
        if (!isName(text)) {
            throw new InvalidLine(what + " " + InvalidLine.quote(text)
                    + " must have 1 to 64 characters from a-z 0-9 . _ -, and start with a letter or digit");
        }
        return text;
    }

    private static String subject(LineFields fields, String field) {
        return subject(field, fields.id(field).orElseThrow(() -> LineFields.missing(field)));
    }

    private static String subject(String field, String subject) {
        if (subject.isEmpty() || STRAY.matcher(subject).find()) {
            throw new InvalidLine(field + " " + InvalidLine.quote(subject)
                    + " is empty, or has a control character, a byte order mark or surrounding spaces");
        }
        return label(field, subject, IssuerNames.CLAIM_LENGTH_MAX);
    }

    private static String label(String field, String text, int charactersMax) {
        if (text.codePointCount(0, text.length()) > charactersMax
                || text.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidLine(field + " must have at most " + charactersMax
                    + " characters, without control characters such as tabs or line breaks");
        }
        return text;
    }
}
