package io.peerlink.server.raft.storage;

import com.google.protobuf.CodedInputStream;
import io.peerlink.log.v1.Batch;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Decodes the entries of the Raft log. */
public final class LogEntries {
    private LogEntries() {}

    /**
     * Returns the batch of commands in a state machine entry. Its byte strings share the entry's array, so keeping one keeps the whole
     * entry in memory.
     */
    public static Batch batch(LogEntryProto entry) {
        try {
            CodedInputStream input =
                    SharedBytes.of(entry.getStateMachineLogEntry().getLogData()).newCodedInput();
            input.enableAliasing(true);
            return Batch.parseFrom(input);
        } catch (IOException e) {
            throw new IllegalStateException("log entry " + entry.getIndex() + " is not a batch of commands", e);
        }
    }
}
