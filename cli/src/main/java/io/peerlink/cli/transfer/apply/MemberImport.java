package io.peerlink.cli.transfer.apply;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.cli.transfer.file.InvalidLine;
import io.peerlink.cli.transfer.file.Line;
import io.peerlink.cli.transfer.file.Numbered;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.cli.transfer.file.Room;
import io.peerlink.cli.transfer.file.Spool;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Adds the members of the imported groups. Joining can move a group to the top of the member's conversation list, so the groups go in the order of their
 * last messages. Groups run in parallel only if they share no member.
 */
final class MemberImport implements AutoCloseable {
    private static final int NAMES_PER_CALL = 1_000;
    private static final String NONE = "-";

    private final Destination to;
    private final UserImport users;
    private final Progress progress;
    private final Spool groups = new Spool(8 << 20);
    /** The unfinished step of each user that has one. */
    private final Map<String, CompletableFuture<Void>> adding = new ConcurrentHashMap<>();

    private final AtomicLong done = new AtomicLong();
    private final AtomicLong total = new AtomicLong();

    MemberImport(Destination to, UserImport users, Progress progress) {
        this.to = to;
        this.users = users;
        this.progress = progress;
    }

    /** @param usual the role that a member gets if the request names none, if it is known. Such a request needs no lookup of names. */
    synchronized void plan(Room room, List<Numbered<Line.Member>> members, Optional<GroupRole> usual) {
        for (int from = 0; from < members.size(); from += NAMES_PER_CALL) {
            String part = members.subList(from, Math.min(members.size(), from + NAMES_PER_CALL)).stream()
                    .map(member -> member.line() + "\t" + text(member.value().role()) + "\t"
                            + room.visibleAfter(member.value())
                                    .map(String::valueOf)
                                    .orElse(NONE) + "\t"
                            + member.value().user())
                    .collect(Collectors.joining("\n"));
            groups.add(
                    new Spool.Key("", 0, room.lastSentAtMs(), room.settings().line()),
                    room.name() + "\n" + text(usual) + "\n" + part);
        }
        total.addAndGet(members.size());
    }

    private static String text(Optional<GroupRole> role) {
        return role.map(GroupRole::name).orElse(NONE);
    }

    private static Optional<GroupRole> role(String text) {
        return text.equals(NONE) ? Optional.empty() : Optional.of(GroupRole.valueOf(text));
    }

    private static Optional<Long> number(String text) {
        return text.equals(NONE) ? Optional.empty() : Optional.of(Long.valueOf(text));
    }

    /** What the members of one request have in common. */
    private record Terms(Optional<GroupRole> role, Optional<Long> visibleAfter) {
        /** A request without either takes subjects, and so needs no lookup of names. */
        boolean isPlain() {
            return role.isEmpty() && visibleAfter.isEmpty();
        }
    }

    /** Call it after the last {@link #plan}. */
    void submitAll() {
        for (Spool.Cursor items = groups.read(); items.peek().isPresent(); ) {
            Spool.Item item = items.next();
            List<String> lines = item.value().lines().toList();
            String group = lines.get(0);
            List<Numbered<Line.Member>> members = lines.stream()
                    .skip(2)
                    .map(line -> line.split("\t", 4))
                    .map(parts -> new Numbered<>(
                            Long.parseLong(parts[0]),
                            new Line.Member(group, parts[3], role(parts[1]), number(parts[2]), false)))
                    .toList();
            List<String> names =
                    members.stream().map(member -> member.value().user()).toList();
            CompletableFuture<Void> earlier = CompletableFuture.allOf(names.stream()
                    .map(adding::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toArray(CompletableFuture<?>[]::new));
            CompletableFuture<Void> step =
                    to.tasks().submit(item.key().line(), earlier, () -> add(group, role(lines.get(1)), members));
            names.forEach(user -> adding.put(user, step));
            step.thenRun(() -> names.forEach(user -> adding.remove(user, step)));
        }
    }

    private void add(String group, Optional<GroupRole> usual, List<Numbered<Line.Member>> members) {
        members.stream()
                .collect(Collectors.groupingBy(member -> new Terms(
                        member.value().role().filter(role -> !usual.equals(Optional.of(role))),
                        member.value().visibleAfter())))
                .forEach((terms, alike) -> addAlike(group, terms, alike));
        progress.report("members", done.addAndGet(members.size()), total.get());
    }

    private void addAlike(String group, Terms terms, List<Numbered<Line.Member>> members) {
        Map<String, Numbered<Line.Member>> byName = new HashMap<>();
        for (Numbered<Line.Member> member : members) {
            String user = member.value().user();
            byName.put(terms.isPlain() ? user : users.peerName(user).orElse(user), member);
        }
        Map<String, ErrorCode> skipped = to.tasks().call(() -> request(group, terms, byName.keySet()));
        byName.forEach((name, member) -> {
            ErrorCode code = skipped.get(name);
            if (code == null) {
                to.marks().add(GroupPlan.markOfJoin(member.value()));
            } else {
                refuse(member, code);
            }
        });
    }

    private CompletableFuture<Map<String, ErrorCode>> request(String group, Terms terms, Set<String> names) {
        if (terms.isPlain()) {
            return to.backEnd().putGroup(group, names).thenApply(result -> result.skipped());
        }
        return terms.visibleAfter()
                .map(after -> to.backEnd().move().addMembers(group, names, terms.role(), after))
                .orElseGet(() -> to.backEnd().addMembers(group, names, terms.role()));
    }

    private void refuse(Numbered<Line.Member> line, ErrorCode code) {
        Line.Member member = line.value();
        String cause =
                InvalidLine.quote(member.user()) + " was not added to " + member.group() + ", because of " + code;
        String remedy = "remove the line, or " + (code == ErrorCode.BANNED ? "lift the ban" : "raise the limit");
        to.tasks().refuse(line.line(), new Failure(ExitCode.of(code), code.name(), cause, remedy));
    }

    @Override
    public synchronized void close() {
        groups.close();
    }
}
