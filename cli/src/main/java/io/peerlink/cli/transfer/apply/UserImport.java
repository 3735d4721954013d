package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.transfer.apply.FieldMerge.Field;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.InvalidLine;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.cli.transfer.file.Numbered;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.IssuerUser;
import io.peerlink.client.Move;
import io.peerlink.client.Profile;
import io.peerlink.client.ProfileUpdate;
import io.peerlink.client.UserRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Creates and updates the users of a file, and resolves their names for the later phases. Thread-safe. */
final class UserImport {
    private static final int CACHED_MAX = 10_000;
    private static final int BLOCKS_PER_CALL = 1_000;

    private final Destination to;
    private final BackEnd backEnd;
    private final ImportFile file;
    /** The users of the file that were erased on the routers, for example after an earlier run. */
    private final Set<String> erased = ConcurrentHashMap.newKeySet();

    private final Map<String, String> names = new ConcurrentHashMap<>();

    UserImport(Destination to, ImportFile file) {
        this.to = to;
        this.backEnd = to.backEnd();
        this.file = file;
    }

    boolean isBackEnd(String user) {
        return user.equals(to.client().name()) || file.isBackEnd(user);
    }

    /** Knows only the users that were put or resolved before. */
    boolean isErased(String user) {
        return erased.contains(user);
    }

    int erasedCount() {
        return erased.size();
    }

    /** Returns the sender to give to the routers. */
    String sender(String user) {
        return file.isBackEnd(user) ? to.client().name() : user;
    }

    /** Returns the peer name of a user or of the back end, or empty if the user does not exist. */
    Optional<String> peerName(String user) {
        String known = names.get(user);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<String> name = find(sender(user))
                .map(found -> found.user().name())
                .or(() -> Optional.of(to.client().name()).filter(self -> isBackEnd(user)));
        if (names.size() >= CACHED_MAX) {
            names.clear();
        }
        name.ifPresent(found -> names.put(user, found));
        return name;
    }

    /** Returns true if the peer is the user, or stood for it in an import by an earlier version. */
    boolean isSender(String user, String peer) {
        return peerName(user).equals(Optional.of(peer))
                || file.converter()
                        .flatMap(converter -> converter.formerSubject(user))
                        .flatMap(this::peerName)
                        .equals(Optional.of(peer));
    }

    private Optional<Move.User> find(String user) {
        Optional<Move.User> found = to.tasks()
                .callUnless(ErrorCode.UNKNOWN_NAME, () -> backEnd.move().user(user));
        if (found.map(Move.User::user).filter(IssuerUser::erased).isPresent()) {
            erased.add(user);
        }
        return found;
    }

    void put(Numbered<Line.User> line) {
        Line.User user = line.value();
        if (isBackEnd(user.user())) {
            return;
        }
        // If the issuer derives all names, a name can also be another user's subject.
        Optional<Move.User> existing = user.hasFields()
                ? find(user.user())
                        .filter(found -> !user.byName() || found.user().name().equals(user.user()))
                : Optional.empty();
        if (existing.filter(found -> found.user().erased()).isEmpty()) {
            merge(line, existing);
        }
    }

    private void merge(Numbered<Line.User> line, Optional<Move.User> stored) {
        Optional<IssuerUser> existing = stored.map(Move.User::user);
        Line.User user = line.value();
        String subject = "the user " + InvalidLine.quote(user.user());
        FieldMerge merge = new FieldMerge(existing.map(found -> to.marks().get(AppliedLines.of(found.name())))
                .orElse(AppliedLines.UNMARKED));
        Optional<ProfileUpdate> profile = profileUpdate(
                user, existing.flatMap(IssuerUser::profile).orElse(new Profile("", "", "", List.of(), true)), merge);
        boolean isSuspended = existing.filter(IssuerUser::suspended).isPresent();
        boolean suspended = merge.toApply(Field.SUSPENDED, user.suspended(), Optional.of(isSuspended))
                .orElse(isSuspended);
        if (isSuspended && !suspended && !merge.wasImportedAs(Field.SUSPENDED, true)) {
            new Conflicts(to)
                    .add(
                            line.line(),
                            subject + " is suspended, and an import lifts only a suspension that an import made",
                            "restore the user, or remove the field suspended");
            return;
        }
        UserRole hasRole = stored.map(Move.User::role).orElse(UserRole.MEMBER);
        UserRole role = merge.toApply(Field.USER_ROLE, user.role(), Optional.of(hasRole))
                .orElse(hasRole);
        if (hasRole == UserRole.GUEST && role != hasRole && !merge.wasImportedAs(Field.USER_ROLE, hasRole)) {
            new Conflicts(to)
                    .add(
                            line.line(),
                            subject + " is a guest, and an import promotes only a guest that an import made",
                            "change the user's role, or remove the field role");
            return;
        }
        boolean hidesPresence = merge.toApply(
                        Field.PRESENCE_HIDDEN, user.presenceHidden(), stored.map(Move.User::presenceHidden))
                .isPresent();

        Optional<String> name = to.tasks().callUnless(ErrorCode.NAME_TAKEN, () -> {
            CompletableFuture<String> put = createOrUpdate(user, existing, profile);
            if (suspended != isSuspended) {
                put = put.thenCompose(suspended ? backEnd::suspendUser : backEnd::restoreUser);
            }
            if (role != hasRole) {
                put = put.thenCompose(peer -> backEnd.setRole(peer, role));
            }
            return hidesPresence ? put.thenCompose(backEnd.move()::hidePresence) : put;
        });
        if (name.isEmpty()
                && find(user.user()).filter(found -> found.user().erased()).isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "NAME_TAKEN",
                    "the name of " + subject + " belongs to another peer, group or issuer",
                    "ask an operator to run peerlink admin assign, or to set derive-names = always");
        }
        name.ifPresent(_ -> block(user, merge));
        if (user.hasFields()) {
            name.ifPresent(peer -> to.marks().add(merge.mark(AppliedLines.of(peer))));
        }
        to.warnings().addKept(line.line(), subject, merge);
    }

    /** The whole list counts as one value, so a repeat does not undo what the user has changed since. */
    private void block(Line.User user, FieldMerge merge) {
        Optional<List<String>> wanted = Optional.of(user.blocks()).filter(blocks -> !blocks.isEmpty());
        List<String> blocked = merge.toApply(Field.BLOCKS, wanted, wanted).orElse(List.of());
        for (int from = 0; from < blocked.size(); from += BLOCKS_PER_CALL) {
            List<String> part = blocked.subList(from, Math.min(blocked.size(), from + BLOCKS_PER_CALL)).stream()
                    .map(this::sender)
                    .toList();
            to.tasks().call(() -> backEnd.importBlocks(user.user(), part));
        }
    }

    private static Optional<ProfileUpdate> profileUpdate(Line.User user, Profile current, FieldMerge merge) {
        var displayName = merge.toApply(Field.DISPLAY_NAME, user.displayName(), Optional.of(current.displayName()));
        var description = merge.toApply(Field.DESCRIPTION, user.description(), Optional.of(current.description()));
        var tags = merge.toApply(Field.TAGS, user.tags(), Optional.of(current.tags()));
        var listed = merge.toApply(Field.LISTED, user.listed(), Optional.of(current.listed()));
        ProfileUpdate update = ProfileUpdate.none();
        update = displayName.map(update::withDisplayName).orElse(update);
        update = description.map(update::withDescription).orElse(update);
        update = tags.map(update::withTags).orElse(update);
        update = listed.map(update::withListed).orElse(update);
        boolean hasValues = Stream.of(displayName, description, tags, listed).anyMatch(Optional::isPresent);
        return hasValues ? Optional.of(update) : Optional.empty();
    }

    private CompletableFuture<String> createOrUpdate(
            Line.User user, Optional<IssuerUser> existing, Optional<ProfileUpdate> profile) {
        if (existing.isEmpty() && !user.byName()) {
            return profile.map(update -> backEnd.updateUser(user.user(), update))
                    .orElseGet(() -> backEnd.putUser(user.user()));
        }
        CompletableFuture<String> name = existing.map(found -> CompletableFuture.completedFuture(found.name()))
                .orElseGet(() -> backEnd.putUserByName(user.user()));
        return profile.map(update -> name.thenCompose(_ -> backEnd.updateUser(user.user(), update)))
                .orElse(name);
    }
}
