package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.StoredSpan;
import io.peerlink.statemachine.LogPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** A message row with the end offsets of its spans, so that a message is found by binary search. Immutable. */
public final class StoredRun {
    /** The default time to live of every release, less the delay with which a schedule may be released. */
    private static final long DEFAULT_TTL_MS_MIN = Duration.ofDays(29).toMillis();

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

    /** Returns when the routers stored the run. Retention counts from this time, even for imported messages. */
    public long sentAtMs() {
        return row.getSentAtMs();
    }

    /** Returns the time that a message shows, which for an imported one is its original time. */
    public long shownSentAtMs(int offset) {
        return isImported(offset) ? row.getSpans(spanAt(offset)).getImportedSentAtMs() : row.getSentAtMs();
    }

    public boolean isImported(int offset) {
        return row.getSpans(spanAt(offset)).getImportedSentAtMs() != 0;
    }

    /** Returns the position of the log entry that contained the messages, or {@code NONE} if it was not recorded. */
    public LogPosition position() {
        return row.getTerm() == 0 ? LogPosition.NONE : new LogPosition(row.getTerm(), row.getIndex());
    }

    /** Returns the offsets of the messages that have an idempotency key, in ascending order. */
    public List<Integer> keyedOffsets() {
        return row.getKeyedOffsetsList();
    }

    public int spanCount() {
        return ends.length;
    }

    /**
     * Consecutive messages that differ only in their bodies.
     *
     * @param offset the zero-based offset of the first message in the run
     */
    public record Span(int offset, int count, String sender, long expiresAtMs, boolean noReceipts, boolean retracted) {}

    /** Returns all spans in order. */
    public List<Span> spans() {
        List<Span> all = new ArrayList<>(ends.length);
        for (int i = 0; i < ends.length; i++) {
            StoredSpan span = row.getSpans(i);
            int count = span.getBodiesCount();
            all.add(new Span(
                    ends[i] - count,
                    count,
                    row.getSenders(span.getSender()),
                    span.getExpiresAtMs(),
                    span.getNoReceipts(),
                    span.getRetracted()));
        }
        return all;
    }

    /** Returns the sender of the message at a zero-based offset. */
    public String sender(int offset) {
        return row.getSenders(row.getSpans(spanAt(offset)).getSender());
    }

    public long expiresAtMs(int offset) {
        return row.getSpans(spanAt(offset)).getExpiresAtMs();
    }

    /** Returns true if the sender chose the time to live. Messages from before log format 20 show that only by a shorter time. */
    public boolean hasOwnTtl(int offset) {
        StoredSpan span = row.getSpans(spanAt(offset));
        return span.hasOwnTtl() ? span.getOwnTtl() : span.getExpiresAtMs() - row.getSentAtMs() < DEFAULT_TTL_MS_MIN;
    }

    /** Returns the run's earliest expiry time after {@code timeMs}. */
    public OptionalLong expiryAfter(long timeMs) {
        return row.getSpansList().stream()
                .mapToLong(StoredSpan::getExpiresAtMs)
                .filter(expiresAtMs -> expiresAtMs > timeMs)
                .min();
    }

    public String contentType(int offset) {
        return row.getSpans(spanAt(offset)).getContentType();
    }

    public boolean noReceipts(int offset) {
        return row.getSpans(spanAt(offset)).getNoReceipts();
    }

    public ByteString metadata(int offset) {
        return row.getSpans(spanAt(offset)).getMetadata();
    }

    public LabelRecord labels(int offset) {
        return row.getSpans(spanAt(offset)).getLabels();
    }

    /** One row of {@link LabelIndex}. */
    public record Label(String label, int offset) {}

    /** Returns the index rows of all messages, in the order of the messages. */
    public List<Label> indexRows() {
        List<Label> all = new ArrayList<>();
        for (int i = 0; i < ends.length; i++) {
            StoredSpan span = row.getSpans(i);
            if (span.hasLabels()) {
                for (String label : LabelIndex.labels(row.getSenders(span.getSender()), span.getLabels())) {
                    all.add(new Label(label, ends[i] - 1));
                }
            }
        }
        return all;
    }

    /** Returns the offsets of the messages with a dropped mention of the peer. */
    public List<Integer> droppedMentionsOf(String peer) {
        return IntStream.range(0, ends.length)
                .filter(i ->
                        row.getSpans(i).getLabels().getDroppedMentionsList().contains(peer))
                .mapToObj(i -> ends[i] - 1)
                .toList();
    }

    MessageRun withoutDroppedMentionsOf(String peer) {
        MessageRun.Builder changed = row.toBuilder();
        for (int offset : droppedMentionsOf(peer)) {
            List<String> others = new ArrayList<>(labels(offset).getDroppedMentionsList());
            others.remove(peer);
            changed.getSpansBuilder(spanAt(offset))
                    .getLabelsBuilder()
                    .clearDroppedMentions()
                    .addAllDroppedMentions(others);
        }
        return changed.build();
    }

    /** Returns the row with other labels for a message that has some. */
    MessageRun relabeled(int offset, LabelRecord labels) {
        MessageRun.Builder changed = row.toBuilder();
        changed.getSpansBuilder(spanAt(offset)).setLabels(labels);
        return changed.build();
    }

    /** Returns the bodies from an offset to the end of its span. The list is never empty. */
    public List<ByteString> bodiesFrom(int offset) {
        int index = spanAt(offset);
        List<ByteString> bodies = row.getSpans(index).getBodiesList();
        return bodies.subList(offset - (ends[index] - bodies.size()), bodies.size());
    }

    public boolean isRetracted(int offset) {
        return row.getSpans(spanAt(offset)).getRetracted();
    }

    /**
     * Returns the row without the content of some messages.
     *
     * @param first the sequence of the run's first message
     * @param ranges ascending, and each within one span
     */
    MessageRun retracted(long first, List<Interval> ranges) {
        MessageRun.Builder changed = row.toBuilder().clearSpans();
        int next = 0;
        for (int i = 0; i < ends.length; i++) {
            StoredSpan span = row.getSpans(i);
            long spanFirst = first + ends[i] - span.getBodiesCount();
            int from = 0;
            for (; next < ranges.size() && ranges.get(next).first() < first + ends[i]; next++) {
                int start = (int) (ranges.get(next).first() - spanFirst);
                addPart(changed, span, from, start);
                from = (int) (ranges.get(next).last() - spanFirst) + 1;
                changed.addSpans(withoutMentions(span)
                        .setRetracted(true)
                        .clearContentType()
                        .clearEditedAtMs()
                        .clearEditVersion()
                        .clearMetadata()
                        .clearBodies()
                        .addAllBodies(Collections.nCopies(from - start, ByteString.EMPTY)));
            }
            addPart(changed, span, from, span.getBodiesCount());
        }
        return changed.build();
    }

    /** A retracted reply stays in its thread. */
    private static StoredSpan.Builder withoutMentions(StoredSpan span) {
        long thread = span.getLabels().getThread();
        return thread == 0
                ? span.toBuilder().clearLabels()
                : span.toBuilder().setLabels(LabelRecord.newBuilder().setThread(thread));
    }

    /** Returns 0 if the body is the original one. */
    public long editedAtMs(int offset) {
        return row.getSpans(spanAt(offset)).getEditedAtMs();
    }

    /** Returns 0 if no edit had a version. */
    public long version(int offset) {
        return row.getSpans(spanAt(offset)).getEditVersion();
    }

    /** The fields of a message that an edit replaces. */
    public record Content(ByteString body, String contentType, long editedAtMs, long version) {}

    /** Returns the row with another body for one message. */
    MessageRun edited(int offset, Content content) {
        int index = spanAt(offset);
        StoredSpan span = row.getSpans(index);
        int within = offset - (ends[index] - span.getBodiesCount());
        MessageRun.Builder changed =
                row.toBuilder().clearSpans().addAllSpans(row.getSpansList().subList(0, index));
        addPart(changed, span, 0, within);
        changed.addSpans(span.toBuilder()
                .clearBodies()
                .addBodies(content.body())
                .setContentType(content.contentType())
                .setEditedAtMs(content.editedAtMs())
                .setEditVersion(content.version()));
        addPart(changed, span, within + 1, span.getBodiesCount());
        return changed.addAllSpans(row.getSpansList().subList(index + 1, ends.length))
                .build();
    }

    private static void addPart(MessageRun.Builder run, StoredSpan span, int from, int end) {
        if (from < end) {
            run.addSpans(span.toBuilder()
                    .clearBodies()
                    .addAllBodies(span.getBodiesList().subList(from, end)));
        }
    }

    private int spanAt(int offset) {
        int found = Arrays.binarySearch(ends, offset + 1);
        return found >= 0 ? found : -found - 1;
    }
}
