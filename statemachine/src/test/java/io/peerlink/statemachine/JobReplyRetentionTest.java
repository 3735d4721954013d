package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.MessageMetadata;
import io.peerlink.log.v1.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** While conversations are kept for good, the replies to jobs between programs are not. */
@ExtendWith(ScenarioExtension.class)
final class JobReplyRetentionTest {
    private static final long JOBS_MS = 20_000;
    private static final long HISTORY_MS = 900_000;
    private static final MessageRetention CONFIGURED = new MessageRetention(HISTORY_MS, JOBS_MS, HISTORY_MS, JOBS_MS);

    private final Scenario scenario;

    JobReplyRetentionTest(Scenario scenario) {
        this.scenario = scenario.peers("app", "worker").users("shop", "ann");
        scenario.execute("worker", QueueCommands.create("jobs", 1, 1_000, 0));
        scenario.execute("worker", Commands.createGroup("team"));
    }

    /** Sends a message from the worker, and lets its recipient confirm it. */
    private void deliver(String to, String inReplyTo, long inboxSequence) {
        Request.Builder send = Commands.send(to, "text", 10 * HISTORY_MS).toBuilder();
        send.getSendMessageBuilder()
                .setMetadata(MessageMetadata.newBuilder()
                        .setInReplyTo(inReplyTo)
                        .build()
                        .toByteString());
        scenario.execute("worker", send.build());
        scenario.apply(Commands.advance(to, inboxSequence));
    }

    private int keptAfter(long ms, String requester) {
        scenario.timeMs += ms;
        scenario.drain();
        scenario.pass(from -> scenario.view().trims().history(from, CONFIGURED, scenario.timeMs, 1));
        return scenario.history("worker", requester + "~worker").size();
    }

    @Test
    void theyEndWithTheirJobs() {
        deliver("app", "jobs/1", 1);
        deliver("app", "jobs/2", 2);

        assertThat(keptAfter(JOBS_MS / 2, "app")).isEqualTo(2);
        assertThat(keptAfter(JOBS_MS, "app")).isZero();
    }

    @Test
    void anyOtherMessageStaysAndKeepsThoseAfterIt() {
        deliver("app", "jobs/1", 1);
        deliver("app", "team/1", 2);
        deliver("app", "jobs/2", 3);

        assertThat(keptAfter(2 * JOBS_MS, "app")).isEqualTo(2);
        assertThat(keptAfter(2 * JOBS_MS, "app")).isEqualTo(2);
        assertThat(keptAfter(HISTORY_MS, "app")).isZero();
    }

    @Test
    void aReplyToAUserStays() {
        deliver("ann", "jobs/1", 1);

        assertThat(keptAfter(2 * JOBS_MS, "ann")).isOne();
        assertThat(keptAfter(HISTORY_MS, "ann")).isZero();
    }
}
