package io.peerlink.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.log.v1.AdvanceCursor;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.OpenSession;
import io.peerlink.log.v1.Proposal;
import io.peerlink.server.raft.CommandLog.AppendResult;
import io.peerlink.statemachine.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProposalLogTest {
    private static final Command CONFIRM = Command.newBuilder()
            .setAdvanceCursor(AdvanceCursor.getDefaultInstance())
            .build();
    private static final Command OPEN = Command.newBuilder()
            .setOpenSession(OpenSession.getDefaultInstance())
            .build();

    private final List<Proposal> sent = new ArrayList<>();
    private final ProposalLog log = new ProposalLog("n2", () -> 20, sent::add, () -> 0);

    private Outcome.Proposed outcome(int position) {
        return new Outcome.Proposed(sent.get(position), List.of(new Outcome.Done()), 0);
    }

    private List<String> chain() {
        return sent.stream()
                .map(proposal -> proposal.getPrevious() + ">" + proposal.getId())
                .toList();
    }

    @Test
    void resendsWhatIsNotAppliedInOrder() {
        log.restart(5);
        var first = log.propose(List.of(OPEN));
        var second = log.propose(List.of(OPEN));
        log.propose(List.of(OPEN));
        log.applied(outcome(0));
        log.resend();

        assertThat(chain()).containsExactly("5>11", "11>12", "12>13", "11>12", "12>13");
        assertThat(first).isCompletedWithValueMatching(AppendResult.Applied.class::isInstance);
        assertThat(second).isNotDone();
    }

    @Test
    void followsAnAbandonedProposalThatIsAppliedLate() {
        var abandoned = log.propose(List.of(CONFIRM));
        log.abandon("timed out");
        var next = log.propose(List.of(CONFIRM));
        log.decided(outcome(0));
        log.applied(outcome(0));
        log.resend();

        assertThat(abandoned).isCompletedWithValueMatching(AppendResult.Unknown.class::isInstance);
        assertThat(next).isNotDone();
        assertThat(chain()).containsExactly("0>11", "0>12", "11>12");
    }

    @Test
    void neverResendsAProposalThatACheckpointMayInclude() {
        var result = log.propose(List.of(OPEN));
        log.restart(11);
        log.resend();

        assertThat(result).isCompletedWithValueMatching(AppendResult.Unknown.class::isInstance);
        assertThat(sent).hasSize(1);
    }

    @Test
    void reportsAnAttachOnlyOnceTheTablesShowIt() {
        var confirmed = log.propose(List.of(CONFIRM));
        var opened = log.propose(List.of(OPEN));
        log.decided(outcome(0));
        assertThat(confirmed)
                .isCompletedWithValueMatching(result -> !result.done().isDone());

        log.applied(outcome(0));
        log.decided(outcome(1));
        assertThat(opened).isNotDone();

        log.applied(outcome(1));
        assertThat(opened).isCompletedWithValueMatching(AppendResult.Applied.class::isInstance);
    }
}
