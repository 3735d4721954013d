package io.peerlink.cli.transfer;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.error.Failure;
import io.peerlink.client.BackEnd;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.GroupRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Adds the members of the imported groups. Joining moves a group to the top of the member's conversation list, so the groups go in the order of their
 * last messages. Groups run in parallel only if they share no member.
 */
final class MemberImport implements AutoCloseable {
    private static final int NAMES_PER_CALL = 1_000;
    /** Stands for the role of a peer that joins. */
    private static final String DEFAULT_ROLE = "-";

    private final BackEnd backEnd;
    private final ImportTasks tasks;
    private final Progress progress;
    private final Spool groups = new Spool(8 << 20);
    /** The unfinished step of each user that has one. */
    private final Map<String, CompletableFuture<Void>> adding = new ConcurrentHashMap<>();

    private final AtomicLong done = new AtomicLong();
    private long total;

    private record Member(long line, String role, String user) {}

    MemberImport(BackEnd backEnd, ImportTasks tasks, Progress progress) {
        this.backEnd = backEnd;
        this.tasks = tasks;
        this.progress = progress;
    }

    void plan(Room room, Predicate<String> canJoin) {
        GroupRole usual = room.settings().value().announcements() ? GroupRole.READER : GroupRole.MEMBER;
        List<String> members = room.members().stream()
                .filter(member -> canJoin.test(member.value().user()))
                .map(member -> member.line() + "\t"
                        + member.value()
                                .role()
                                .filter(role -> role != usual)
                                .map(GroupRole::name)
                                .orElse(DEFAULT_ROLE) + "\t" + member.value().user())
                .toList();
        for (int from = 0; from < members.size(); from += NAMES_PER_CALL) {
            List<String> part = members.subList(from, Math.min(members.size(), from + NAMES_PER_CALL));
            groups.add(
                    new Spool.Key("", 0, room.lastSentAtMs(), room.settings().line()),
                    room.name() + "\n" + String.join("\n", part));
        }
        total += members.size();
    }

    void addAll() {
        for (Spool.Cursor items = groups.read(); items.peek().isPresent(); ) {
            Spool.Item item = items.next();
            List<String> lines = item.value().lines().toList();
            List<Member> members = lines.stream()
                    .skip(1)
                    .map(line -> line.split("\t", 3))
                    .map(parts -> new Member(Long.parseLong(parts[0]), parts[1], parts[2]))
                    .toList();
            CompletableFuture<Void> earlier = CompletableFuture.allOf(members.stream()
                    .map(member -> adding.get(member.user()))
                    .filter(Objects::nonNull)
                    .distinct()
                    .toArray(CompletableFuture<?>[]::new));
            CompletableFuture<Void> step = tasks.submit(item.key().line(), earlier, () -> add(lines.get(0), members));
            members.forEach(member -> adding.put(member.user(), step));
            step.thenRun(() -> members.forEach(member -> adding.remove(member.user(), step)));
        }
    }

    private void add(String group, List<Member> members) {
        members.stream().collect(Collectors.groupingBy(Member::role)).forEach((role, alike) -> {
            Map<String, Member> byName = new HashMap<>();
            Map<String, ErrorCode> skipped;
            if (role.equals(DEFAULT_ROLE)) {
                alike.forEach(member -> byName.put(member.user(), member));
                skipped = tasks.call(() -> backEnd.putGroup(group, byName.keySet()))
                        .skipped();
            } else {
                alike.forEach(member -> byName.put(
                        tasks.call(() -> backEnd.getUser(member.user())).name(), member));
                skipped = tasks.call(
                        () -> backEnd.addMembers(group, byName.keySet(), Optional.of(GroupRole.valueOf(role))));
            }
            skipped.forEach((name, code) -> refuse(group, Objects.requireNonNull(byName.get(name)), code));
        });
        progress.report("members", done.addAndGet(members.size()), total);
    }

    private void refuse(String group, Member member, ErrorCode code) {
        String cause = InvalidLine.quote(member.user()) + " was not added to " + group + ", because of " + code;
        if (code == ErrorCode.BANNED) {
            // The ban is newer than the file.
            progress.note("warning: line " + member.line() + ": " + cause);
        } else {
            tasks.refuse(
                    member.line(),
                    new Failure(ExitCode.of(code), code.name(), cause, "remove the line, or raise the limit"));
        }
    }

    @Override
    public void close() {
        groups.close();
    }
}
