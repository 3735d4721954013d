package io.peerlink.cli.transfer;

import com.google.protobuf.ByteString;
import io.peerlink.client.GroupRole;
import io.peerlink.client.Profile;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** One line of an import, which {@link LineParser} has validated. A user is named by its subject or its peer name, as the file spells it. */
sealed interface Line {
    /**
     * @param byName whether {@code user} is a peer name instead of a subject
     * @param backEnd whether the name stands for the back end that imports the file
     */
    record User(String user, boolean byName, boolean backEnd, Optional<Profile> profile, boolean suspended)
            implements Line {
        /** Describes a user that other lines name, but that has no line of its own. */
        static User undeclared(String subject) {
            return new User(subject, false, false, Optional.empty(), false);
        }
    }

    /** A line about a group. */
    sealed interface OfGroup extends Line {
        /** Returns the name as the file spells it. */
        String group();
    }

    record Group(
            String group,
            String title,
            Optional<Duration> retention,
            boolean sharedHistory,
            boolean announcements,
            boolean deleted)
            implements OfGroup {
        static Group undeclared(String group) {
            return new Group(group, "", Optional.empty(), true, false, false);
        }
    }

    /** @param role empty for the role of a peer that joins */
    record Member(String group, String user, Optional<GroupRole> role) implements OfGroup {}

    /**
     * @param content holds the body, its type and the headers; empty for a retracted message
     * @param hasUnimportedFields whether the line has reactions or the time of an edit
     */
    record Message(
            String group,
            Optional<String> id,
            String sender,
            Instant sentAt,
            Optional<Content> content,
            Optional<String> inReplyTo,
            boolean hasUnimportedFields)
            implements OfGroup {}

    record Content(ByteString body, String contentType, Map<String, String> headers) {}

    /** A line of an export that an import does not need. */
    record Ignored() implements Line {}
}
