package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.StoredSpan;
import io.peerlink.statemachine.LogPosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** A row of messages with the places at which its spans end, so that any message is found in log n. Immutable. */
public final class StoredRun {
    private final MessageRun row;
    /** Exclusive. */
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

    /** How many messages a row holds. */
    static int length(MessageRun row) {
        int length = 0;
        for (StoredSpan span : row.getSpansList()) {
            length += span.getBodiesCount();
        }
        return length;
    }

    /** How many messages it holds. */
    public int length() {
        return ends.length == 0 ? 0 : ends[ends.length - 1];
    }

    /** The size of the row. */
    public int bytes() {
        return row.getSerializedSize();
    }

    public long sentAtMs() {
        return row.getSentAtMs();
    }

    /** Of the log entry that brought it; {@code NONE} if that was not noted. */
    public LogPosition position() {
        return row.getTerm() == 0 ? LogPosition.NONE : new LogPosition(row.getTerm(), row.getIndex());
    }

    /** Of messages that are alike. */
    public int spans() {
        return ends.length;
    }

    /**
     * Consecutive messages that are alike but for their bodies.
     *
     * @param place of the first, from 0
     */
    public record Alike(int place, int count, String sender, long expiresAtMs, boolean noReceipts) {}

    /** All messages, in order. */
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

    /** Who sent the message at a place, from 0. */
    public String sender(int place) {
        return row.getSenders(row.getSpans(spanAt(place)).getSender());
    }

    public long expiresAtMs(int place) {
        return row.getSpans(spanAt(place)).getExpiresAtMs();
    }

    /** The first time at which messages expire after this one. */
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

    /** The bodies from a place on, of messages that are alike but for them: as far as that goes. At least one. */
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
