package io.peerlink.server.raft.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.log.v1.Batch;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Decodes the entries of the Raft log. */
public final class LogEntries {
    private LogEntries() {}

    /** Returns the batch of commands in a state machine entry. */
    public static Batch batch(LogEntryProto entry) {
        // Ratis shades protobuf, so a ByteBuffer is the only type that both copies share.
        ByteString data = entry.getStateMachineLogEntry().getLogData();
        try {
            return Batch.parseFrom(data.asReadOnlyByteBuffer());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("log entry " + entry.getIndex() + " is not a batch of commands", e);
        }
    }
}
