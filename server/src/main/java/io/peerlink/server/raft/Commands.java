package io.peerlink.server.raft;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import java.util.List;

/** Classifies the commands of log entries. */
public final class Commands {
    private Commands() {}

    /** Counts an entry's commands. A proposal counts as the commands that it holds. */
    public static int count(Batch batch) {
        int count = 0;
        for (Command command : batch.getCommandsList()) {
            count += command.hasProposal() ? command.getProposal().getCommandsCount() : 1;
        }
        return count;
    }

    /**
     * Returns true if the outcomes may be reported before the tables are written. That holds only for session requests and confirmations.
     * Other commands, such as opening a session or changing a key, are followed by reads that must see their writes.
     */
    public static boolean mayReportEarly(List<Command> commands) {
        for (Command command : commands) {
            if (!command.hasSessionRequests() && !command.hasAdvanceCursor()) {
                return false;
            }
        }
        return true;
    }
}
