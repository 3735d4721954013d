package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.StoredSpan;
import io.peerlink.statemachine.LogPosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** A message row with the end offsets of its spans, so that a message is found by binary search. Immutable. */
public final class StoredRun {
    private final MessageRun row;
    /** The exclusive end offset of each span. */
    private final int[] ends;

    public StoredRun(MessageRun row) {
        this.row = row;
        this.ends = new int[row.getSpansCount()];
        int end = 0;
        for (int i = 0; i < ends.length; i++) {
            end += row.getSpans(i).getBodiesCount();
            ends[i] = end;
        }
    }

    /** Returns the number of messages in a row. */
    static int length(MessageRun row) {
        int length = 0;
        for (StoredSpan span : row.getSpansList()) {
            length += span.getBodiesCount();
        }
        return length;
    }

    /** Returns the number of messages. */
    public int length() {
        return ends.length == 0 ? 0 : ends[ends.length - 1];
    }

    /** Returns the row's serialized size. */
    public int bytes() {
        return row.getSerializedSize();
    }

    public long sentAtMs() {
        return row.getSentAtMs();
    }

    /** Returns the position of the log entry that contained the messages, or {@code NONE} if it was not recorded. */
    public LogPosition position() {
        return row.getTerm() == 0 ? LogPosition.NONE : new LogPosition(row.getTerm(), row.getIndex());
    }

    public int spans() {
        return ends.length;
    }

    /**
     * Consecutive messages that differ only in their bodies.
     *
     * @param offset the zero-based offset of the first message in the run
     */
    public record Alike(int place, int count, String sender, long expiresAtMs, boolean noReceipts) {}

    /** Returns all spans in order. */
    public List<Alike> alike() {
        List<Alike> all = new ArrayList<>(ends.length);
        for (int i = 0; i < ends.length; i++) {
            StoredSpan span = row.getSpans(i);
            int count = span.getBodiesCount();
            all.add(new Alike(
                    ends[i] - count,
                    count,
                    row.getSenders(span.getSender()),
                    span.getExpiresAtMs(),
                    span.getNoReceipts()));
        }
        return all;
    }

    /** Returns the sender of the message at a zero-based offset. */
    public String sender(int place) {
        return row.getSenders(row.getSpans(spanAt(place)).getSender());
    }

    public long expiresAtMs(int place) {
        return row.getSpans(spanAt(place)).getExpiresAtMs();
    }

    /** Returns the run's earliest expiry time after {@code timeMs}. */
    public OptionalLong expiryAfter(long timeMs) {
        return row.getSpansList().stream()
                .mapToLong(StoredSpan::getExpiresAtMs)
                .filter(expiresAtMs -> expiresAtMs > timeMs)
                .min();
    }

    public String contentType(int place) {
        return row.getSpans(spanAt(place)).getContentType();
    }

    public boolean noReceipts(int place) {
        return row.getSpans(spanAt(place)).getNoReceipts();
    }

    public ByteString metadata(int place) {
        return row.getSpans(spanAt(place)).getMetadata();
    }

    /** Returns the bodies from an offset to the end of its span. The list is never empty. */
    public List<ByteString> bodiesFrom(int place) {
        int index = spanAt(place);
        List<ByteString> bodies = row.getSpans(index).getBodiesList();
        return bodies.subList(place - (ends[index] - bodies.size()), bodies.size());
    }

    private int spanAt(int place) {
        int found = Arrays.binarySearch(ends, place + 1);
        return found >= 0 ? found : -found - 1;
    }
}
