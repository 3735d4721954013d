package io.peerlink.cli.output;

import io.peerlink.cli.output.OutputEvent.Described;
import io.peerlink.client.Notice;
import java.util.List;
import java.util.Optional;

/** The output for notices of retractions and of ended schedules. JSON fields have the names that the HTTP API uses. */
public final class NoticeViews {
    private NoticeViews() {}

    /** Returns empty for a kind of notice that this version does not know. */
    public static Optional<OutputEvent> notice(Notice notice) {
        if (notice instanceof Notice.Retracted range) {
            String first = range.conversation() + "/" + range.fromSequence();
            String last = range.conversation() + "/" + range.upToSequence();
            return Optional.of(
                    first.equals(last)
                            ? new Described(
                                    EventType.RETRACTED,
                                    "Retracted " + last + " from " + range.sender(),
                                    List.of("id", last, "sender", range.sender()))
                            : new Described(
                                    EventType.RETRACTED,
                                    "Retracted all messages from " + range.sender() + " in " + range.conversation(),
                                    List.of("id", last, "first_id", first, "sender", range.sender())));
        }
        if (notice instanceof Notice.ScheduleSent sent) {
            return Optional.of(ScheduleViews.sent(sent.schedule(), sent.message()));
        }
        return notice instanceof Notice.ScheduleFailed failed
                ? Optional.of(ScheduleViews.failed(failed.schedule(), failed.error()))
                : Optional.empty();
    }
}
