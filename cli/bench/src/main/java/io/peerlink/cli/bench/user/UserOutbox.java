package io.peerlink.cli.bench.user;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.Send;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Keeps a user's requests until their outcomes arrive, and repeats them with the same sequences on each new stream. */
final class UserOutbox {
    private static final int BODY_BYTES = 100;
    private static final int FRAME_REQUESTS_MAX = 500;

    private record Pending(Request request, Runnable onSuccess) {}

    private final UserEvents events;
    /** In sequence order, starting at {@link #lowestUnsettled}. */
    private final List<Pending> pending = new ArrayList<>();

    private long lowestUnsettled = 1;
    /** How many of the pending sends the current stream has carried. */
    private int written;

    UserOutbox(UserEvents events) {
        this.events = events;
    }

    /** Returns the number of the message with this body. */
    static int messageOf(ByteString body) {
        return body.asReadOnlyByteBuffer().getInt();
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    void add(String to, int message) {
        byte[] body = ByteBuffer.allocate(BODY_BYTES).putInt(message).array();
        Send.Builder send = Send.newBuilder()
                .setTo(to)
                .setContentType("application/octet-stream")
                .addBodies(ByteString.copyFrom(body));
        add(Request.newBuilder().setSend(send).build(), () -> events.acknowledged(message));
    }

    void add(Request request, Runnable onSuccess) {
        pending.add(new Pending(request, onSuccess));
    }

    /** Makes the next flush start at the first unsettled send. */
    void rewind() {
        written = 0;
    }

    void flush(Transport.Link link, int unsettledMax) {
        int end = Math.min(pending.size(), unsettledMax);
        while (written < end) {
            Requests.Builder frame = Requests.newBuilder()
                    .setFirstSequence(lowestUnsettled + written)
                    .setLowestUnsettled(lowestUnsettled);
            while (written < end && frame.getRequestsCount() < FRAME_REQUESTS_MAX) {
                frame.addRequests(pending.get(written++).request());
            }
            link.send(ClientFrame.newBuilder().setRequests(frame).build());
        }
    }

    /** Returns false after a gap in the sequences, which needs a new stream. */
    boolean settle(Outcomes outcomes) {
        for (OutcomeRun run : outcomes.getRunsList()) {
            if (run.getRefused().getCode() == ErrorCode.SEQUENCE_GAP || run.getFirstSequence() > lowestUnsettled) {
                return false;
            }
            while (written > 0 && lowestUnsettled < run.getFirstSequence() + run.getCount()) {
                Pending settled = pending.remove(0);
                written--;
                lowestUnsettled++;
                if (!run.hasRefused()) {
                    settled.onSuccess().run();
                } else {
                    events.sendFailed(
                            run.getRefused().getCode() + " " + run.getRefused().getMessage());
                }
            }
        }
        return true;
    }

    /** Gives up the sends that were written, and numbers the others from 1. */
    void forgetIncarnation() {
        List<Pending> unknown = pending.subList(0, written);
        unknown.forEach(send -> events.sendFailed("OUTCOME_UNKNOWN the routers no longer know the incarnation"));
        unknown.clear();
        written = 0;
        lowestUnsettled = 1;
    }
}
