package io.peerlink.cli.transfer.file;

import com.google.protobuf.ByteString;
import io.peerlink.client.GroupRole;
import io.peerlink.client.UserRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One line of an import, which {@link LineParser} has validated. A user is named by its subject or its peer name, as the file spells it. A field
 * that the line lacks is empty.
 */
public sealed interface Line {
    /**
     * @param byName whether {@code user} is a peer name instead of a subject
     * @param backEnd whether the name stands for the back end that imports the file
     * @param blocks the users that it blocks, which other lines name
     */
    record User(
            String user,
            boolean byName,
            boolean backEnd,
            Optional<String> displayName,
            Optional<String> description,
            Optional<List<String>> tags,
            Optional<Boolean> listed,
            Optional<Boolean> suspended,
            Optional<UserRole> role,
            Optional<Boolean> presenceHidden,
            List<String> blocks)
            implements Line {
        /** Describes a user that other lines name, but that has no line of its own. */
        static User undeclared(String subject) {
            return new User(
                    subject,
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        User withBlocks(List<String> blocked) {
            return new User(
                    user,
                    byName,
                    backEnd,
                    displayName,
                    description,
                    tags,
                    listed,
                    suspended,
                    role,
                    presenceHidden,
                    blocked);
        }

        /** Returns only what creates the user. */
        public User withoutFields() {
            return new User(
                    user,
                    byName,
                    backEnd,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        public boolean hasFields() {
            return !blocks.isEmpty()
                    || Stream.of(displayName, description, tags, listed, suspended, role, presenceHidden)
                            .anyMatch(Optional::isPresent);
        }

        /** Adds the fields of another line about this user. Returns empty if the lines contradict each other. */
        Optional<User> merge(User other) {
            return Optional.of(or(other)).filter(merged -> merged.equals(other.or(this)));
        }

        private User or(User other) {
            return new User(
                    user,
                    byName,
                    backEnd,
                    displayName.or(other::displayName),
                    description.or(other::description),
                    tags.or(other::tags),
                    listed.or(other::listed),
                    suspended.or(other::suspended),
                    role.or(other::role),
                    presenceHidden.or(other::presenceHidden),
                    blocks);
        }
    }

    /** @param nameSecrets in hexadecimal */
    record Issuer(List<String> nameSecrets) implements Line {}

    record Block(String user, String blocked) implements Line {}

    /** A line about a group. */
    sealed interface OfGroup extends Line {
        /** Returns the name as the file spells it. */
        String group();
    }

    /**
     * @param pairUsers the users that hold the places of a room for two, even if they are not members
     * @param sharedAfter the number in the id of the last message that a shared history omits
     */
    record Group(
            String group,
            Optional<String> title,
            Optional<String> topic,
            Optional<Duration> retention,
            Optional<Boolean> sharedHistory,
            Optional<Boolean> announcements,
            Optional<Boolean> isPrivate,
            Optional<Boolean> channel,
            Optional<Boolean> pair,
            List<String> pairUsers,
            Optional<Long> sharedAfter,
            List<String> formerReaders,
            boolean deleted)
            implements OfGroup {
        static Group undeclared(String group) {
            return new Group(
                    group,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    false);
        }

        public boolean isChannel() {
            return channel.orElse(false);
        }

        public boolean isPair() {
            return pair.orElse(false);
        }

        /** Adds the fields of another line about this group. Returns empty if the lines contradict each other. */
        Optional<Group> merge(Group other) {
            return Optional.of(or(other)).filter(merged -> merged.equals(other.or(this)));
        }

        private Group or(Group other) {
            return new Group(
                    group,
                    title.or(other::title),
                    topic.or(other::topic),
                    retention.or(other::retention),
                    sharedHistory.or(other::sharedHistory),
                    announcements.or(other::announcements),
                    isPrivate.or(other::isPrivate),
                    channel.or(other::channel),
                    pair.or(other::pair),
                    pairUsers.isEmpty() ? other.pairUsers : pairUsers,
                    sharedAfter.or(other::sharedAfter),
                    formerReaders.isEmpty() ? other.formerReaders : formerReaders,
                    deleted);
        }
    }

    /**
     * A line of the type {@code member} or {@code ban}.
     *
     * @param visibleAfter the number in the id of the last message that is hidden from the member
     */
    record Member(String group, String user, Optional<GroupRole> role, Optional<Long> visibleAfter, boolean banned)
            implements OfGroup {}

    /**
     * @param content holds the body, its type and the headers; empty for a retracted message
     * @param hasInvalidEditTime whether the line has an {@code edited_at} that cannot be imported
     * @param hasReactionCounts whether the line has the field {@code reactions}, which names no users
     */
    record Message(
            String group,
            Optional<String> id,
            String sender,
            Instant sentAt,
            Optional<Content> content,
            Optional<String> inReplyTo,
            Optional<String> thread,
            List<String> mentions,
            Optional<Instant> editedAt,
            boolean hasInvalidEditTime,
            boolean hasReactionCounts)
            implements OfGroup {}

    /** @param message the id that the file gives the message */
    record Reaction(String group, String message, String user, String key) implements OfGroup {}

    record Content(ByteString body, String contentType, Map<String, String> headers) {}

    /** A line of an export that an import does not need. */
    record Ignored() implements Line {}
}
