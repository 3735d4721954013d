package io.peerlink.statemachine.state;

import io.peerlink.state.v1.OutcomeRecord;
import io.peerlink.state.v1.OutcomeSpan;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.state.v1.ScheduledSpan;
import io.peerlink.state.v1.SentSpan;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;

/** Converts between request results and stored spans. Consecutive equivalent results share one span. */
public final class OutcomeSpans {
    private OutcomeSpans() {}

    static OutcomeSpan.Builder start(long sequence, long clockMs, RequestResult result) {
        OutcomeSpan.Builder span = OutcomeSpan.newBuilder().setFirstSequence(sequence);
        if (result instanceof RequestResult.Sent sent) {
            return span.setAtMs(sent.sentAtMs())
                    .setSent(SentSpan.newBuilder()
                            .setConversation(sent.conversation())
                            .setFirstMessageSequence(sent.firstMessageSequence())
                            .setRecipients(sent.recipients()));
        }
        if (result instanceof RequestResult.Scheduled scheduled) {
            return span.setAtMs(clockMs).setScheduled(span(scheduled));
        }
        if (result instanceof RequestResult.Done done) {
            return span.setAtMs(done.atMs()).setDone(done.subject());
        }
        RequestResult.Refused refused = (RequestResult.Refused) result;
        return span.setAtMs(clockMs).setRejection(refused.rejection().number()).setRetryAfterMs(refused.retryAfterMs());
    }

    public static ScheduledSpan span(RequestResult.Scheduled scheduled) {
        return ScheduledSpan.newBuilder()
                .setConversation(scheduled.conversation())
                .setSchedule(scheduled.schedule())
                .setDueAtMs(scheduled.dueAtMs())
                .setRecipients(scheduled.recipients())
                .setState(
                        switch (scheduled.state()) {
                            case SCHEDULED -> ScheduleState.SCHEDULE_PENDING;
                            case SENT -> ScheduleState.SCHEDULE_SENT;
                            case FAILED -> ScheduleState.SCHEDULE_FAILED;
                            case CANCELLED -> ScheduleState.SCHEDULE_CANCELLED;
                        })
                .setSequence(scheduled.sequence())
                .setRejection(scheduled.failure().map(Rejection::number).orElse(0))
                .build();
    }

    public static RequestResult result(ScheduledSpan span) {
        return new RequestResult.Scheduled(
                span.getConversation(),
                span.getSchedule(),
                span.getDueAtMs(),
                span.getRecipients(),
                Schedules.state(span.getState()),
                span.getSequence(),
                Rejection.of(span.getRejection()));
    }

    static boolean extend(OutcomeSpan.Builder span, RequestResult result) {
        if (result instanceof RequestResult.Sent sent) {
            if (!span.hasSent()) {
                return false;
            }
            SentSpan before = span.getSent();
            return sent.firstMessageSequence() == before.getFirstMessageSequence() + span.getCount()
                    && sent.recipients() == before.getRecipients()
                    && sent.sentAtMs() == span.getAtMs()
                    && sent.conversation().equals(before.getConversation());
        }
        return result instanceof RequestResult.Refused refused
                && span.hasRejection()
                && span.getRejection() == refused.rejection().number()
                && span.getRetryAfterMs() == refused.retryAfterMs();
    }

    /**
     * Returns the record without the spans that end below {@code sequence}, and without their checksums.
     *
     * @param first the sequence of the first outcome
     */
    static OutcomeRecord from(long sequence, OutcomeRecord outcomes, long first) {
        int spans = 0;
        long next = first;
        while (spans < outcomes.getSpansCount()
                && next + outcomes.getSpans(spans).getCount() <= sequence) {
            next += outcomes.getSpans(spans).getCount();
            spans++;
        }
        if (spans == 0) {
            return outcomes;
        }
        return OutcomeRecord.newBuilder()
                .addAllSpans(outcomes.getSpansList().subList(spans, outcomes.getSpansCount()))
                .addAllChecksums(
                        outcomes.getChecksumsList().subList((int) (next - first), outcomes.getChecksumsCount()))
                .build();
    }

    static RequestResult resultAt(OutcomeRecord outcomes, long sequence) {
        int at = 0;
        for (int end = outcomes.getSpansCount(); end - at > 1; ) {
            int middle = (at + end) >>> 1;
            if (outcomes.getSpans(middle).getFirstSequence() <= sequence) {
                at = middle;
            } else {
                end = middle;
            }
        }
        OutcomeSpan span = outcomes.getSpans(at);
        long offset = sequence - span.getFirstSequence();
        if (offset < 0 || offset >= span.getCount()) {
            throw new IllegalStateException("outcome row without span for " + sequence);
        }
        return result(span, offset);
    }

    private static RequestResult result(OutcomeSpan span, long offset) {
        return switch (span.getResultCase()) {
            case SENT ->
                new RequestResult.Sent(
                        span.getSent().getConversation(),
                        span.getSent().getFirstMessageSequence() + offset,
                        span.getAtMs(),
                        span.getSent().getRecipients());
            case SCHEDULED -> result(span.getScheduled());
            case DONE -> new RequestResult.Done(span.getDone(), span.getAtMs());
            case REJECTION ->
                new RequestResult.Refused(
                        Rejection.of(span.getRejection())
                                .orElseThrow(
                                        () -> new IllegalStateException("unknown rejection " + span.getRejection())),
                        span.getRetryAfterMs());
            case RESULT_NOT_SET -> throw new IllegalStateException("outcome span without result");
        };
    }
}
