package io.peerlink.cli.output;

import io.peerlink.cli.output.OutputEvent.Described;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Schedule;
import io.peerlink.client.ScheduledJob;
import java.util.List;

/** The output for schedules. JSON fields have the names that the HTTP API uses. */
public final class ScheduleViews {
    private ScheduleViews() {}

    /** Describes the result of a send. If it repeated an idempotency key, the schedule may have ended. */
    public static OutputEvent scheduled(Schedule schedule) {
        if (schedule.state() != Schedule.State.SCHEDULED) {
            return schedule.message().map(id -> sent(schedule.id(), id)).orElseGet(() -> ended(schedule));
        }
        return new Described(
                EventType.SCHEDULED,
                "Scheduled " + schedule.id() + " for " + schedule.dueAt(),
                List.of(
                        "schedule",
                        Long.toString(schedule.id()),
                        "conversation",
                        schedule.conversation(),
                        "due_at",
                        schedule.dueAt().toString()));
    }

    /** Describes a schedule that will never be sent. */
    public static OutputEvent ended(Schedule schedule) {
        String id = Long.toString(schedule.id());
        return schedule.failure()
                .map(error -> failed(schedule.id(), error))
                .orElseGet(() -> new Described(
                        EventType.SCHEDULE_CANCELLED, "Cancelled schedule " + id, List.of("schedule", id)));
    }

    static OutputEvent sent(long schedule, MessageId id) {
        return new Described(
                EventType.SCHEDULE_SENT,
                "Schedule " + schedule + " sent as " + id,
                List.of("schedule", Long.toString(schedule), "id", id.toString()));
    }

    static OutputEvent failed(long schedule, PeerLinkException error) {
        return new Described(
                EventType.SCHEDULE_FAILED,
                "Schedule " + schedule + " failed: " + error.getMessage(),
                List.of(
                        "schedule",
                        Long.toString(schedule),
                        "code",
                        error.code().name(),
                        "reason",
                        String.valueOf(error.getMessage())));
    }

    /** One row per pending schedule. */
    public static Table schedules(List<Schedule> schedules, OutputFormat format) {
        return new Table(
                        List.of("schedule", "conversation", "due_at", "text"),
                        schedules.stream()
                                .map(schedule -> List.<Object>of(
                                        Long.toString(schedule.id()),
                                        schedule.conversation(),
                                        schedule.dueAt(),
                                        text(schedule, format)))
                                .toList())
                .withLabel(
                        "order_key", schedules, schedule -> schedule.orderKey().orElse(""), format);
    }

    public static Table failedSchedules(List<Schedule> schedules) {
        return new Table(
                List.of("schedule", "conversation", "due_at", "code", "reason"),
                schedules.stream()
                        .map(schedule -> List.<Object>of(
                                Long.toString(schedule.id()),
                                schedule.conversation(),
                                schedule.dueAt(),
                                Table.orNotKnown(schedule.failure().map(PeerLinkException::code)),
                                Table.orNotKnown(schedule.failure().map(PeerLinkException::getMessage))))
                        .toList());
    }

    public static Table scheduledJobs(List<ScheduledJob> jobs, OutputFormat format) {
        return new Table(
                        List.of("sender", "schedule", "due_at", "text"),
                        jobs.stream()
                                .map(job -> List.of(
                                        job.sender(),
                                        Long.toString(job.schedule().id()),
                                        job.schedule().dueAt(),
                                        text(job.schedule(), format)))
                                .toList())
                .withLabel("order_key", jobs, job -> job.schedule().orderKey().orElse(""), format);
    }

    private static Object text(Schedule schedule, OutputFormat format) {
        return format == OutputFormat.JSON
                ? schedule.content().flatMap(Schedule.Content::text)
                : Table.orNotKnown(schedule.content().map(ScheduleViews::text));
    }

    private static String text(Schedule.Content content) {
        return content.text().orElse("[" + content.contentType() + ", " + content.bytes() + " bytes]");
    }
}
