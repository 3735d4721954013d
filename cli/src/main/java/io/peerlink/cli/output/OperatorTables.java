package io.peerlink.cli.output;

import com.google.gson.JsonPrimitive;
import io.peerlink.client.ScheduledJob;
import io.peerlink.client.admin.Inspection;
import java.util.List;

/** The layouts of an operator's lists. They give a body's size and content type in place of its text. */
public final class OperatorTables {
    private OperatorTables() {}

    public static Table jobs(List<Inspection.ListedJob> jobs, OutputFormat format) {
        return new Table(
                        List.of("id", "sent_at", "sender", "job", "attempts", "body_bytes", "content_type"),
                        jobs.stream()
                                .map(each -> List.<Object>of(
                                        each.job().id().toString(),
                                        each.job().sentAt(),
                                        each.job().sender(),
                                        QueueTables.job(each.status()),
                                        each.status().attempts(),
                                        each.job().bodyBytes(),
                                        each.job().contentType()))
                                .toList())
                .withLabel("order_key", jobs, each -> each.status().orderKey().orElse(""), format);
    }

    public static Table deadLetters(List<Inspection.DeadJob> letters, OutputFormat format) {
        return new Table(
                        List.of(
                                "id",
                                "failed_at",
                                "sender",
                                "worker",
                                "attempts",
                                "reason",
                                "body_bytes",
                                "content_type"),
                        letters.stream().map(OperatorTables::deadLetter).toList())
                .withLabel("order_key", letters, each -> each.orderKey().orElse(""), format);
    }

    private static List<Object> deadLetter(Inspection.DeadJob letter) {
        // The quotes separate the reason from the next column in a plain line.
        JsonPrimitive reason = new JsonPrimitive(letter.failure().reason());
        return List.of(
                letter.job().id().toString(),
                letter.failedAt(),
                letter.job().sender(),
                letter.worker(),
                letter.failure().attempts(),
                new Table.Cell(reason.toString(), reason),
                letter.job().bodyBytes(),
                letter.job().contentType());
    }

    public static Table schedules(List<ScheduledJob> schedules, OutputFormat format) {
        return new Table(
                        List.of("sender", "schedule", "conversation", "due_at"),
                        schedules.stream()
                                .map(each -> List.<Object>of(
                                        each.sender(),
                                        Long.toString(each.schedule().id()),
                                        each.schedule().conversation(),
                                        each.schedule().dueAt()))
                                .toList())
                .withLabel(
                        "order_key",
                        schedules,
                        each -> each.schedule().orderKey().orElse(""),
                        format);
    }

    public static Table peers(List<Inspection.ListedPeer> peers) {
        return new Table(
                List.of(
                        "peer",
                        "state",
                        "last_seen",
                        "credential",
                        "issuer",
                        "locked",
                        "backlog",
                        "backlog_capped",
                        "suspended"),
                peers.stream()
                        .map(peer -> List.<Object>of(
                                peer.name(),
                                peer.presence().state(),
                                Table.orNotKnown(peer.presence().lastSeen()),
                                peer.credential(),
                                Table.orNotKnown(peer.issuer()),
                                peer.locked(),
                                peer.backlog(),
                                peer.backlogCapped(),
                                peer.suspended()))
                        .toList());
    }
}
