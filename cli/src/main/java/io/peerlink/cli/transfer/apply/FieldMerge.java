package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.transfer.file.Hash64;
import io.peerlink.client.GroupRole;
import io.peerlink.client.ImportMarks;
import io.peerlink.client.UserRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which fields of one line an import applies, from three values: the line's, the routers' current one, and the one that an import set
 * last. An import applies a value once, so a later change on the routers stays. Not thread-safe.
 */
final class FieldMerge {
    /** The routers store each field's hash at its position, so a position never changes. */
    enum Field {
        DISPLAY_NAME(0),
        DESCRIPTION(1),
        TAGS(2),
        LISTED(3),
        SUSPENDED(4),
        BLOCKS(5),
        USER_ROLE(6),
        PRESENCE_HIDDEN(7),

        TITLE(0),
        RETENTION(1),
        HISTORY(2),
        ANNOUNCEMENTS(3),
        PRIVATE(4),
        TOPIC(5),
        FORMER_READERS(6),

        MEMBERSHIP(0),
        ROLE(1);

        private final int position;

        Field(int position) {
            this.position = position;
        }
    }

    private final ImportMarks.Stored stored;
    private final List<Long> hashes = new ArrayList<>();
    private final List<Field> changing = new ArrayList<>();
    private final List<Field> kept = new ArrayList<>();

    FieldMerge(ImportMarks.Stored stored) {
        this.stored = stored;
    }

    /** Returns the line's value, unless an import has already applied it. */
    <T> Optional<T> toApply(Field field, Optional<T> wanted, Optional<T> current) {
        if (wanted.isEmpty()) {
            return wanted;
        }
        hashes.addAll(Collections.nCopies(Math.max(0, field.position + 1 - hashes.size()), 0L));
        hashes.set(field.position, hash(wanted.get()));
        boolean applied = stored.sameFile() || wasImportedAs(field, wanted.get());
        if (!wanted.equals(current)) {
            (applied ? kept : changing).add(field);
        }
        return applied ? Optional.empty() : wanted;
    }

    boolean wasImportedAs(Field field, Object value) {
        return field.position < stored.fields().size() && stored.fields().get(field.position) == hash(value);
    }

    private static long hash(Object value) {
        return Hash64.of(encode(value)) | 1;
    }

    /** The routers store the hash of this text, so the text of a value never changes. */
    private static String encode(Object value) {
        if (value instanceof String text) {
            return text;
        }
        if (value instanceof Boolean flag) {
            return flag ? "true" : "false";
        }
        if (value instanceof Duration time) {
            // The JDK specifies this form: ISO 8601 with hours as the largest unit, such as PT8760H.
            return time.toString();
        }
        if (value instanceof List<?> items) {
            return items.stream().map(FieldMerge::encode).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof GroupRole role) {
            return switch (role) {
                case READER -> "READER";
                case MEMBER -> "MEMBER";
                case ADMIN -> "ADMIN";
                case OWNER -> "OWNER";
            };
        }
        if (value instanceof UserRole role) {
            return switch (role) {
                case MEMBER -> "MEMBER";
                case GUEST -> "GUEST";
            };
        }
        throw new IllegalArgumentException("no encoding for " + value.getClass());
    }

    /** Names the fields whose current values the line replaces, if there are any. */
    Optional<String> changing() {
        return names(changing);
    }

    /** Names the fields that differ from the line because they were changed after their import, if there are any. */
    Optional<String> kept() {
        return names(kept);
    }

    private static Optional<String> names(List<Field> fields) {
        return Optional.of(fields.stream()
                        .map(field -> field.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")))
                .filter(names -> !names.isEmpty());
    }

    /** Returns the mark to record once the line is applied. */
    ImportMarks.Mark mark(ImportMarks.Key key) {
        return new ImportMarks.Mark(key, hashes);
    }
}
