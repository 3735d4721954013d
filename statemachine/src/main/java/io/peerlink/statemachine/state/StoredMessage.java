package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.LabelRecord;

/** One message and the run that holds it, which starts at the sequence {@code first}. */
public record StoredMessage(long sequence, long first, StoredRun run) {
    public int offset() {
        return (int) (sequence - first);
    }

    public String sender() {
        return run.sender(offset());
    }

    public ByteString body() {
        return run.bodiesFrom(offset()).get(0);
    }

    public String contentType() {
        return run.contentType(offset());
    }

    public LabelRecord labels() {
        return run.labels(offset());
    }

    public boolean isRetracted() {
        return run.isRetracted(offset());
    }

    public boolean isImported() {
        return run.isImported(offset());
    }

    public long editedAtMs() {
        return run.editedAtMs(offset());
    }

    public long version() {
        return run.version(offset());
    }

    /** Returns the cost of reading the run: one unit, and one more for each KiB. */
    public int cost() {
        return 1 + run.bytes() / 1_024;
    }
}
