package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Proposal;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import java.util.ArrayList;
import java.util.List;

/** Applies each router's proposals at most once and in order. */
final class ProposalApplier {
    private final EntryState state;
    private final CommandApplier commands;

    ProposalApplier(EntryState state, CommandApplier commands) {
        this.state = state;
        this.commands = commands;
    }

    Outcome apply(Proposal proposal) {
        if (!state.entry().reached(Formats.VERSION_0_4)
                || proposal.getPrevious() != state.lastProposals().of(proposal.getRouter())) {
            return new Outcome.Skipped();
        }
        state.lastProposals().set(proposal.getRouter(), proposal.getId());
        List<Outcome> outcomes = new ArrayList<>(proposal.getCommandsCount());
        for (Command command : proposal.getCommandsList()) {
            Outcome outcome =
                    isLeadersOwn(command) ? new Outcome.Refused(Rejection.BAD_REQUEST) : commands.apply(command);
            outcomes.add(
                    outcome instanceof Outcome.SessionOpened opened
                            ? opened.loggedBy(
                                    proposal.getLeader(),
                                    state.entry().position().term())
                            : outcome);
        }
        return new Outcome.Proposed(proposal, outcomes, state.clockMs());
    }

    /** A proposal is resent to later leaders, whereas these commands are valid only in the term in which they were made. */
    private static boolean isLeadersOwn(Command command) {
        return switch (command.getKindCase()) {
            case PROPOSAL, TICK, TRIM, COMPARE_STATE, RAISE_FORMAT, COMPLETE_PURGE, PADDING, WEBHOOK_PROGRESS -> true;
            default -> false;
        };
    }
}
