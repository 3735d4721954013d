package io.peerlink.cli.output;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.peerlink.client.DeadLetter;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.JobStatus;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.QueuedJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The layouts of queues, dead letters and jobs. JSON fields have the names that the HTTP API uses. */
public final class QueueTables {
    private static final List<String> FIELDS = List.of(
            "queue",
            "private",
            "max_attempts",
            "lease_ms",
            "backoff_ms",
            "members",
            "workers",
            "ready",
            "delayed",
            "leased",
            "dead",
            "sent_total",
            "confirmed_total",
            "failed_total",
            "expired_total",
            "oldest_ready_at",
            "cancelled_total",
            "paused",
            "scheduled",
            "blocked",
            "on_dead");

    private QueueTables() {}

    /** One row per queue: its current counts, or in JSON every field. */
    public static Table queues(List<QueueInfo> queues, OutputFormat format) {
        return format == OutputFormat.JSON
                ? new Table(FIELDS, queues.stream().map(QueueTables::fields).toList())
                : new Table(
                                List.of("queue", "ready", "delayed", "leased", "dead", "workers"),
                                queues.stream()
                                        .map(queue -> List.<Object>of(
                                                queue.name(),
                                                queue.ready(),
                                                queue.delayed(),
                                                queue.leased(),
                                                queue.dead(),
                                                queue.workers()))
                                        .toList())
                        .withLabel(
                                "blocked",
                                queues,
                                queue -> queue.blocked() == 0 ? "" : Long.toString(queue.blocked()),
                                format);
    }

    /** The settings and counts of one queue. */
    public static Table info(QueueInfo queue, Optional<Duration> retention, OutputFormat format) {
        return new Table(FIELDS, List.of(fields(queue)))
                .withRetention(retention)
                .asProperties(format);
    }

    private static List<Object> fields(QueueInfo queue) {
        QueueOptions options = queue.options();
        QueueInfo.Totals totals = queue.totals();
        return List.of(
                queue.name(),
                options.isPrivate(),
                options.maxAttempts(),
                options.lease().toMillis(),
                options.backoff().toMillis(),
                queue.members(),
                queue.workers(),
                queue.ready(),
                queue.delayed(),
                queue.leased(),
                queue.dead(),
                totals.sent(),
                totals.confirmed(),
                totals.failed(),
                totals.expired(),
                Table.orNotKnown(queue.oldestReadyAt()),
                totals.cancelled(),
                queue.paused(),
                queue.scheduled(),
                queue.blocked(),
                options.blockOnDead() ? "block" : "continue");
    }

    /** One row per unfinished job. */
    public static Table jobs(List<QueuedJob> jobs, OutputFormat format) {
        boolean json = format == OutputFormat.JSON;
        List<String> columns = new ArrayList<>(List.of("id", "sent_at", "sender", "job", "attempts"));
        columns.addAll(json ? List.of("content_type", "text", "body_base64") : List.of("text"));
        List<List<Object>> rows = new ArrayList<>();
        for (QueuedJob job : jobs) {
            HistoryMessage message = job.message();
            List<Object> row = new ArrayList<>(List.of(
                    message.id().toString(),
                    message.sentAt(),
                    message.from(),
                    job(job.status()),
                    job.status().attempts()));
            row.addAll(ResultTables.values(Body.of(message), json));
            rows.add(row);
        }
        return new Table(columns, rows)
                .withLabel("order_key", jobs, job -> job.message().orderKey().orElse(""), format);
    }

    /** One row per dead letter. */
    public static Table deadLetters(List<DeadLetter> letters, OutputFormat format) {
        boolean json = format == OutputFormat.JSON;
        List<String> columns = new ArrayList<>(List.of("id", "failed_at", "sender", "worker", "attempts", "reason"));
        columns.addAll(
                json
                        ? List.of("sent_at", "content_type", "text", "body_base64", "headers", "in_reply_to")
                        : List.of("text"));
        List<List<Object>> rows = new ArrayList<>();
        for (DeadLetter letter : letters) {
            HistoryMessage job = letter.message();
            Body body = Body.of(job);
            // The quotes separate the reason from the text in a plain line.
            JsonPrimitive reason = new JsonPrimitive(letter.failure().reason());
            List<Object> row = new ArrayList<>(List.of(
                    job.id().toString(),
                    letter.failedAt(),
                    job.from(),
                    letter.worker(),
                    letter.failure().attempts(),
                    new Table.Cell(reason.toString(), reason)));
            if (json) {
                row.add(job.sentAt());
            }
            row.addAll(ResultTables.values(body, json));
            if (json) {
                row.addAll(List.of(body.headersAsJson(), body.inReplyTo()));
            }
            rows.add(row);
        }
        return new Table(columns, rows)
                .withLabel(
                        "order_key",
                        letters,
                        letter -> letter.message().orderKey().orElse(""),
                        format);
    }

    /** A job's state and its latest worker, or in JSON all its attempts. */
    static Table.Cell job(JobStatus job) {
        JsonArray history = new JsonArray();
        Table attempts = new Table(
                List.of("worker", "started_at", "ended_at", "result", "reason", "instance"),
                job.history().stream()
                        .map(attempt -> List.<Object>of(
                                attempt.worker(),
                                attempt.startedAt(),
                                Table.orNotKnown(attempt.endedAt()),
                                attempt.result(),
                                attempt.reason(),
                                attempt.instance()))
                        .toList());
        attempts.rows().forEach(row -> history.add(attempts.json(row)));
        JsonObject json = new JsonObject();
        json.addProperty("state", job.state().name());
        json.addProperty("attempts", job.attempts());
        json.addProperty("until", job.until().map(Instant::toString).orElse(null));
        json.add("history", history);
        if (job.cancelRequested()) {
            json.addProperty("cancel_requested", true);
        }
        job.orderKey().ifPresent(key -> json.addProperty("order_key", key));
        job.blockedBy().ifPresent(holder -> json.addProperty("blocked_by", holder.toString()));
        String blocked = job.blockedBy().map(holder -> ",blocked_by:" + holder).orElse("");
        String worker = job.state() == JobStatus.State.LEASED
                ? job.worker().map(name -> ":" + name).orElse("")
                : "";
        return new Table.Cell(
                job.state() + worker + blocked + (job.cancelRequested() ? ",cancel_requested" : ""), json);
    }

    /** The rows that a job's attempts add to a trace. */
    static List<List<Object>> attempts(JobStatus job) {
        List<List<Object>> events = new ArrayList<>();
        for (JobStatus.Attempt attempt : job.history()) {
            events.add(List.of(attempt.startedAt(), "leased", attempt.worker(), attempt.instance()));
            if (attempt.result() != JobStatus.Result.CONFIRMED) {
                attempt.endedAt()
                        .ifPresent(at -> events.add(List.of(
                                at,
                                attempt.result().name().toLowerCase(Locale.ROOT),
                                attempt.worker(),
                                attempt.reason())));
            }
        }
        return events;
    }
}
