package io.peerlink.cli.output;

import io.peerlink.client.GroupInvitation;
import io.peerlink.client.GroupMember;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.PeerKeys;
import io.peerlink.client.PendingMessages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Converts query results to {@link Table}s. The shell and the one-shot commands share these layouts. */
public final class ResultTables {
    private ResultTables() {}

    /** One row per recipient. A job, or a message that failed, has further columns. */
    public static Table status(MessageStatus status) {
        Optional<JobStatus> job = status.job();
        boolean detailed = job.isPresent()
                || status.recipients().stream()
                        .anyMatch(recipient -> recipient.failure().isPresent());
        List<String> columns = new ArrayList<>(List.of("peer", "state", "at"));
        job.ifPresent(present -> columns.add("job"));
        if (detailed) {
            columns.addAll(List.of("attempts", "reason"));
        }
        List<List<Object>> rows = new ArrayList<>();
        for (MessageStatus.RecipientStatus recipient : status.recipients()) {
            List<Object> row =
                    new ArrayList<>(List.of(recipient.peer(), recipient.state().name(), recipient.at()));
            job.ifPresent(present -> row.add(QueueTables.job(present)));
            if (detailed) {
                row.add(Table.orNotKnown(
                        recipient.failure().map(failure -> failure.attempts()).or(() -> job.map(JobStatus::attempts))));
                row.add(Table.orNotKnown(recipient.failure().map(failure -> failure.reason())));
            }
            rows.add(row);
        }
        return new Table(columns, rows);
    }

    /** Formats the attempt and the reason of a failure. */
    public static String describe(io.peerlink.client.Failure failure) {
        return "attempt " + failure.attempts() + ": " + failure.reason();
    }

    /** Returns a message's events in chronological order. A waiting message also gets a row for its expiry. */
    public static Table trace(MessageStatus status, OutputFormat format) {
        List<List<Object>> events = new ArrayList<>();
        MessageStatus.LogPlace log = status.log();
        events.add(List.of(
                status.sentAt(),
                "sent",
                status.sender(),
                (log.index() == 0 ? "" : "log index " + log.index() + ", term " + log.term())
                        + (status.retracted() ? "; since retracted" : "")));
        status.job().ifPresent(job -> events.addAll(QueueTables.attempts(job)));
        for (MessageStatus.RecipientStatus recipient : status.recipients()) {
            recipient.deliveredAt().ifPresent(at -> events.add(List.of(at, "delivered", recipient.peer(), "")));
            switch (recipient.state()) {
                case SENT -> events.add(List.of(status.expiresAt(), "expires", recipient.peer(), "waits until then"));
                case READ, LEFT, EXPIRED, FAILED, CANCELLED ->
                    events.add(List.of(
                            recipient.at(),
                            recipient.state().name().toLowerCase(Locale.ROOT),
                            recipient.peer(),
                            recipient.state() == MessageStatus.State.LEFT
                                    ? "the group, before delivery"
                                    : recipient
                                            .failure()
                                            .map(ResultTables::describe)
                                            .orElse("")));
                // The row was added above.
                case DELIVERED -> {}
            }
        }
        events.sort(Comparator.comparing(event -> (Instant) event.get(0)));
        Table table = new Table(List.of("at", "what", "peer", "detail"), events);
        return status.job()
                .flatMap(JobStatus::orderKey)
                .map(key -> table.withLabel("order_key", events, event -> key, format))
                .orElse(table);
    }

    /**
     * Returns one row per pending message, oldest first. The list may be truncated, so each JSON row includes the total. The text formats
     * print the total before the table.
     */
    public static Table pending(PendingMessages pending, OutputFormat format) {
        boolean json = format == OutputFormat.JSON;
        return new Table(
                json ? List.of("id", "sender", "waiting") : List.of("id", "sender"),
                pending.oldest().stream()
                        .map(entry -> json
                                ? List.<Object>of(entry.id().toString(), entry.sender(), pending.count())
                                : List.<Object>of(entry.id().toString(), entry.sender()))
                        .toList());
    }

    static List<Object> values(Body body, boolean json) {
        return json ? List.of(body.contentType(), body.exactText(), body.base64()) : List.of(body.text());
    }

    /** Returns a peer's keys: one row per property, or a single object in JSON. */
    public static Table keys(PeerKeys keys, OutputFormat format) {
        String remembered = keys.remembered()
                .map(known -> keys.isChanged() ? "another key: " + known : "yes")
                .orElse("no, not met yet");
        List<String> names = List.of("peer", "fingerprint", "remembered", "receives_sealed", "safety_number");
        List<Object> values =
                List.of(keys.peer(), keys.fingerprint(), remembered, keys.receivesSealed(), keys.safetyNumber());
        return format == OutputFormat.JSON
                ? new Table(names, List.of(values))
                : new Table(
                        List.of("what", "value"),
                        IntStream.range(0, names.size())
                                .mapToObj(i -> List.<Object>of(names.get(i), values.get(i)))
                                .toList());
    }

    /** One row per group. */
    public static Table groups(List<String> groups) {
        return new Table(
                List.of("group"),
                groups.stream().map(group -> List.<Object>of(group)).toList());
    }

    /** One row per member. */
    public static Table members(List<GroupMember> members, OutputFormat format) {
        return new Table(
                        List.of("peer", "since", "role"),
                        members.stream()
                                .map(member -> List.<Object>of(
                                        member.peer(),
                                        member.since(),
                                        member.role().name().toLowerCase(Locale.ROOT)))
                                .toList())
                .withLabel("display_name", members, GroupMember::displayName, format);
    }

    /** One row per invitation. */
    public static Table invitations(List<GroupInvitation> invitations) {
        return new Table(
                List.of("group", "invited_by", "at"),
                invitations.stream()
                        .map(invitation -> List.<Object>of(invitation.group(), invitation.by(), invitation.at()))
                        .toList());
    }

    /** One row per peer. */
    public static Table blocked(List<String> peers) {
        return new Table(
                List.of("peer"),
                peers.stream().map(peer -> List.<Object>of(peer)).toList());
    }
}
