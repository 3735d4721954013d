package io.peerlink.integration.torture.check;

import static io.peerlink.client.JobStatus.Result.CONFIRMED;
import static io.peerlink.client.JobStatus.Result.REJECTED;
import static io.peerlink.client.JobStatus.Result.RELEASED;
import static io.peerlink.client.JobStatus.Result.TIMED_OUT;
import static io.peerlink.integration.torture.history.JobEvents.ATTEMPTS_MAX;
import static io.peerlink.integration.torture.history.JobEvents.Settlement.COUNTED;
import static io.peerlink.integration.torture.history.JobEvents.Settlement.LEASE_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.JobStatus.Result;
import io.peerlink.client.JobStatus.State;
import io.peerlink.client.Receipt;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.JobEvents.Settlement;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Synthetic histories of one job: valid ones, and ones that violate each queue invariant. */
final class JobCheckerTest {
    private static final long JOB = 1;
    private static final long EXPIRES_MS = 1_000;

    private final List<Event> events = new ArrayList<>(List.of(JobEvents.sent(JOB)));

    private void started(int worker, int attempt, Result result) {
        events.add(JobEvents.started(JOB, worker, attempt, result));
    }

    private void settled(int worker, int attempt, Result result, Settlement settlement) {
        events.add(JobEvents.settled(JOB, worker, attempt, result, settlement));
    }

    private void stored(int worker, int attempt, Result result) {
        events.add(JobEvents.attempt(JOB, worker, attempt, result, attempt * 10L, attempt * 10L + 10));
    }

    /** An attempt on which the worker and the routers agree. */
    private void ran(int worker, int attempt, Result result) {
        started(worker, attempt, result);
        settled(worker, attempt, result, COUNTED);
        stored(worker, attempt, result);
    }

    private void ended(State state, int attempts, Receipt.Kind receipt, int worker) {
        events.add(JobEvents.receipt(JOB, receipt, worker));
        events.add(JobEvents.status(JOB, state, attempts, EXPIRES_MS, EXPIRES_MS));
    }

    private void confirmed(int attempts, int worker) {
        ended(State.CONFIRMED, attempts, Receipt.Kind.DELIVERED, worker);
    }

    private void assertViolates(String... invariants) {
        assertThat(Checker.check(events).violations())
                .extracting(violation -> violation.invariant().substring(0, 3))
                .containsExactly(invariants);
    }

    @Test
    void aJobMayBeTrimmedOnlyInATrimmingRunAndWithAReceipt() {
        started(0, 1, CONFIRMED);
        events.add(JobEvents.trimmed(JOB));
        Event retention = Event.of(Kind.RETENTION, Op.NONE, -1, 0, 0).extra(1);
        events.add(retention);
        assertViolates("I22");
        events.add(JobEvents.receipt(JOB, Receipt.Kind.DELIVERED, 0));
        assertViolates();
        events.remove(retention);
        assertViolates("I22");
    }

    /** Worker 0 is paused past its lease, and worker 1 confirms the job. */
    private void pausedWorker(Settlement late) {
        started(0, 1, CONFIRMED);
        stored(0, 1, TIMED_OUT);
        ran(1, 2, CONFIRMED);
        settled(0, 1, CONFIRMED, late);
        confirmed(2, 1);
    }

    @Test
    void aLateConfirmationThatDoesNotCountIsValidAndReported() {
        pausedWorker(LEASE_LOST);
        assertViolates();
        assertThat(Checker.check(events).jobs())
                .hasToString(
                        "queue: 1 jobs acknowledged, 1 confirmed, 0 failed, 0 expired, 0 cancelled, 2 attempts started"
                                + " (0 over HTTP), 1 leases timed out, 1 results did not count");
    }

    @Test
    void theAttemptOfAPrefetchedJobMayBeUncounted() {
        events.add(JobEvents.prefetched(JobEvents.started(JOB, 1, 1, CONFIRMED)));
        ran(0, 1, CONFIRMED);
        settled(1, 1, CONFIRMED, LEASE_LOST);
        confirmed(1, 0);

        assertViolates();
    }

    @Test
    void anotherAttemptIsUncounted() {
        started(0, 1, CONFIRMED);
        events.add(JobEvents.prefetched(JobEvents.started(JOB, 1, 1, CONFIRMED)));
        stored(1, 1, CONFIRMED);
        confirmed(1, 1);

        assertViolates("I23", "I24");
    }

    @Test
    void aTimedOutAttemptMayBeRecordedLate() {
        stored(0, 1, TIMED_OUT);
        ran(1, 2, CONFIRMED);
        started(0, 1, CONFIRMED);
        confirmed(2, 1);
        assertViolates();
    }

    @Test
    void aJobMayFailAfterARejection() {
        ran(0, 1, REJECTED);
        ended(State.DEAD, 1, Receipt.Kind.FAILED, 0);
        assertViolates();
    }

    @Test
    void onlyACancellationMayPurgeADeadLetter() {
        ran(0, 1, REJECTED);
        ended(State.FAILED, 1, Receipt.Kind.FAILED, 0);
        assertViolates("I22");
        events.set(0, JobEvents.sent(JOB, 0, true));
        assertViolates();
        assertThat(Checker.check(events).jobs().toString()).contains(" 1 failed");
    }

    @Test
    void aCancelledJobFailsBeforeTheAttemptLimit() {
        events.set(0, JobEvents.sent(JOB, 0, true));
        ran(0, 1, RELEASED);
        ended(State.FAILED, 1, Receipt.Kind.FAILED, 0);
        assertViolates("I22");
    }

    @Test
    void aDeadLetterMayBeTrimmedOnlyAfterACancellation() {
        events.add(Event.of(Kind.RETENTION, Op.NONE, -1, 0, 0).extra(1));
        started(0, 1, REJECTED);
        events.add(JobEvents.receipt(JOB, Receipt.Kind.FAILED, 0));
        events.add(JobEvents.trimmed(JOB));
        assertViolates("I22");
        events.set(0, JobEvents.sent(JOB, 0, true));
        assertViolates();
    }

    @Test
    void aJobMayFailAtTheAttemptLimit() {
        releaseAndFail(ATTEMPTS_MAX);
        assertViolates();
    }

    private void releaseAndFail(int attempts) {
        for (int attempt = 1; attempt <= attempts; attempt++) {
            ran(0, attempt, RELEASED);
        }
        ended(State.DEAD, attempts, Receipt.Kind.FAILED, 0);
    }

    @Test
    void aJobMayExpireAtTheEndOfItsTimeToLive() {
        ended(State.EXPIRED, 0, Receipt.Kind.EXPIRED, Names.UNKNOWN);
        assertViolates();
    }

    @Test
    void twoConfirmationsCount() {
        pausedWorker(COUNTED);
        assertViolates("I22");
    }

    @Test
    void anAcknowledgedJobDisappears() {
        assertViolates("I22");
    }

    @Test
    void aJobNeverEnds() {
        events.add(JobEvents.status(JOB, State.READY, 0, 0, EXPIRES_MS));
        assertViolates("I22");
    }

    @Test
    void aReceiptIsMissing() {
        ran(0, 1, CONFIRMED);
        events.add(JobEvents.status(JOB, State.CONFIRMED, 1, 20, EXPIRES_MS));
        assertViolates("I22");
    }

    @Test
    void aReceiptArrivesTwice() {
        ran(0, 1, CONFIRMED);
        events.add(JobEvents.receipt(JOB, Receipt.Kind.DELIVERED, 0));
        confirmed(1, 0);
        assertViolates("I22");
    }

    @Test
    void aReceiptNamesAnotherWorker() {
        ran(0, 1, CONFIRMED);
        confirmed(1, 1);
        assertViolates("I22");
    }

    @Test
    void aReceiptContradictsTheStatus() {
        ran(0, 1, CONFIRMED);
        ended(State.CONFIRMED, 1, Receipt.Kind.FAILED, 0);
        assertViolates("I22");
    }

    @Test
    void aJobFailsBeforeTheAttemptLimit() {
        releaseAndFail(ATTEMPTS_MAX - 1);
        assertViolates("I22");
    }

    @Test
    void aJobExpiresEarly() {
        events.add(JobEvents.receipt(JOB, Receipt.Kind.EXPIRED, Names.UNKNOWN));
        events.add(JobEvents.status(JOB, State.EXPIRED, 0, EXPIRES_MS - 1, EXPIRES_MS));
        assertViolates("I22");
    }

    @Test
    void aJobIsConfirmedThatNoWorkerRan() {
        stored(0, 1, CONFIRMED);
        confirmed(1, 0);
        assertViolates("I22");
    }

    @Test
    void aResultCountsThatWasReportedAsLost() {
        started(0, 1, CONFIRMED);
        settled(0, 1, CONFIRMED, LEASE_LOST);
        stored(0, 1, CONFIRMED);
        confirmed(1, 0);
        assertViolates("I22");
    }

    @Test
    void twoWorkersStartTheSameAttempt() {
        started(0, 1, CONFIRMED);
        ran(1, 1, CONFIRMED);
        confirmed(1, 1);
        assertViolates("I23", "I24");
    }

    @Test
    void storedAttemptsOverlap() {
        events.add(JobEvents.attempt(JOB, 0, 1, TIMED_OUT, 10, 21));
        ran(1, 2, CONFIRMED);
        confirmed(2, 1);
        assertViolates("I23");
    }

    @Test
    void anAttemptNumberFalls() {
        started(1, 2, CONFIRMED);
        ran(0, 1, RELEASED);
        stored(1, 2, CONFIRMED);
        confirmed(2, 1);
        assertViolates("I24");
    }

    @Test
    void theAttemptCountRestarts() {
        stored(0, 1, TIMED_OUT);
        ran(1, 2, CONFIRMED);
        confirmed(1, 1);
        assertViolates("I24");
    }

    @Test
    void attemptsExceedTheLimit() {
        releaseAndFail(ATTEMPTS_MAX + 1);
        assertViolates("I24");
    }

    @Test
    void aRunWithoutJobsLacksCoverage() {
        assertThat(Checker.check(List.of()).jobs().missing())
                .contains(
                        "0 jobs acknowledged (of at least 20)",
                        "0 jobs expired (of at least 1)",
                        "0 attempts started over HTTP (of at least 1)");
    }

    @Test
    void aJobMayOvertakeOnlyJobsOfOtherKeys() {
        events.add(JobEvents.sent(JOB, 1, false));
        ran(0, 1, CONFIRMED);
        confirmed(1, 0);
        events.addAll(events.stream().map(event -> event.place(JOB + 1)).toList());
        assertViolates("I34");
        events.add(JobEvents.sent(JOB + 1, 2, false));
        assertViolates();
    }
}
