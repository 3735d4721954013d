package io.peerlink.statemachine.trim;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.state.UndeliveredRanges.Ending;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Determines when the runs of one conversation became final: delivered or ended for every recipient. It merges each recipient's steps and
 * endings with all the runs, so a recipient costs two seeks however many runs there are.
 */
final class FinalityCheck {
    private static final int PARTICIPANTS_PER_PAGE = 300;

    private final Rows rows;
    private final String conversation;
    private final PlanBudget budget;

    FinalityCheck(Rows rows, String conversation, PlanBudget budget) {
        this.rows = rows;
        this.conversation = conversation;
        this.budget = budget;
    }

    /** A run that is final for a recipient once the recipient's watermark has reached this sequence. */
    private record Awaited(CheckedRun run, long sequence) {}

    /** @param runs in ascending order */
    void check(List<CheckedRun> runs) {
        if (!Conversations.isDirect(conversation) && rows.get(Tables.QUEUES, KeyCodec.name(conversation)) != null) {
            runs.forEach(this::checkJobs);
            return;
        }
        String after = "";
        for (boolean more = true; more && !runs.stream().allMatch(CheckedRun::isPending); ) {
            Participants page = Participants.recipients(rows, conversation, after, PARTICIPANTS_PER_PAGE);
            for (Participant participant : page.list()) {
                check(runs, participant.peer(), participant.membership());
                after = participant.position();
            }
            budget.chargeReads(page.list().size());
            more = page.hasMore();
        }
    }

    private void check(List<CheckedRun> runs, String peer, Interval membership) {
        List<CheckedRun> addressed = runs.stream()
                .filter(run -> !run.isPending() && run.lastAddressedTo(conversation, peer, membership) > 0)
                .toList();
        if (addressed.isEmpty()) {
            return;
        }
        Interval range = membership.clip(
                addressed.get(0).sequences().first(),
                addressed.getLast().sequences().last());
        List<Ending> endings =
                UndeliveredRanges.within(rows, conversation, peer, range.first(), range.last(), Integer.MAX_VALUE);
        budget.chargeReads(1L + endings.size());
        Queue<Awaited> awaited = new ArrayDeque<>();
        int from = 0;
        for (CheckedRun run : addressed) {
            Interval part = run.sequences().clip(range.first(), range.last());
            while (from < endings.size() && endings.get(from).range().last() < part.first()) {
                from++;
            }
            int to = from;
            while (to < endings.size() && endings.get(to).range().first() <= part.last()) {
                run.notFinalBefore(endings.get(to++).atMs());
            }
            long last = 0;
            for (Interval open : UndeliveredRanges.subtract(part.first(), part.last(), endings.subList(from, to))) {
                last = Math.max(last, run.lastAddressedTo(conversation, peer, open));
            }
            if (last > 0) {
                awaited.add(new Awaited(run, last));
            }
        }
        matchSteps(peer, awaited);
    }

    /** A message was delivered at the time of the first step at or above it. Without such a step, it is pending. */
    private void matchSteps(String peer, Queue<Awaited> awaited) {
        if (awaited.isEmpty()) {
            return;
        }
        long first = awaited.element().sequence();
        rows.scanFrom(Tables.DELIVERED_MARKS, KeyCodec.prefix(conversation, peer), first, step -> {
            budget.chargeReads(1);
            while (!awaited.isEmpty() && awaited.element().sequence() <= step.lastNumber()) {
                awaited.remove().run().notFinalBefore(step.value().getAtMs());
            }
            return !awaited.isEmpty();
        });
        awaited.forEach(undelivered -> undelivered.run().notFinalBefore(CheckedRun.PENDING));
    }

    /** A dead letter is not final, because it can be retried. */
    private void checkJobs(CheckedRun run) {
        Interval jobs = run.sequences();
        byte[] prefix = KeyCodec.prefix(conversation);
        rows.scan(Tables.JOBS, KeyCodec.append(prefix, jobs.first()), KeyCodec.append(prefix, jobs.last() + 1), row -> {
            budget.chargeReads(1);
            JobRange range = new JobRange(row.lastNumber(), row.value());
            run.jobRows().add(range.first());
            run.notFinalBefore(
                    switch (range.state()) {
                        case JOB_CONFIRMED, JOB_FAILED, JOB_EXPIRED, JOB_CANCELLED ->
                            range.run().getAtMs();
                        default -> CheckedRun.PENDING;
                    });
            return !run.isPending() && range.last() < jobs.last();
        });
    }
}
