package io.peerlink.server.format;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.statemachine.Formats;
import java.util.concurrent.CompletableFuture;

/** Writes each entry in the cluster format, so that every member can apply it. Thread-safe. */
public final class ClusterFormatLog implements CommandLog {
    private final CommandLog log;
    private final ClusterFormat format;

    public ClusterFormatLog(CommandLog log, ClusterFormat format) {
        this.log = log;
        this.format = format;
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        int written = Math.max(Formats.OLDEST_WRITTEN, format.inForce());
        if (written == batch.getFormat()) {
            return log.append(batch);
        }
        for (Command command : batch.getCommandsList()) {
            written = Math.max(written, command.getRaiseFormat().getFormat());
        }
        return log.append(batch.toBuilder().setFormat(written).build());
    }

    @Override
    public boolean accepts(Command command) {
        int needed = Formats.of(command);
        return needed <= Formats.OLDEST_WRITTEN || needed <= format.inForce();
    }
}
