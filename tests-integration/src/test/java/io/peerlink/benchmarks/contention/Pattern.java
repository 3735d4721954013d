package io.peerlink.benchmarks.contention;

import com.google.protobuf.ByteString;
import io.peerlink.integration.support.Frames;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ChangeGroup;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.LeaveGroup;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Generates the frames of one attacker session. Not thread-safe. */
interface Pattern {
    /** The maximum number of requests in a frame. */
    int REQUESTS = 1_000;

    /** The bytes that a frame may hold in addition to one body of the maximum size. */
    int MORE_BYTES = 2 << 20;

    /** Returns the next frame. {@code sequence} is the sequence of its first request, and {@code number} counts the frames from 0. */
    ClientFrame frame(long sequence, long number);

    /** Repeats the same requests in every frame, and never advances {@code lowest_unsettled}. */
    private static Pattern always(List<Request> requests) {
        return (sequence, number) -> Frames.requests(sequence, 1, requests);
    }

    /** Fills each frame with bodies that exceed the limit by one byte. */
    static Pattern bodies(Attached attached) {
        ByteString body = ByteString.copyFrom(new byte[attached.getBodyBytesMax() + 1]);
        Request large = Request.newBuilder()
                .setSend(Send.newBuilder().setTo("nobody").addBodies(body))
                .build();
        // Leave room for the framing.
        return always(Collections.nCopies((MORE_BYTES + body.size() - 10_000) / (body.size() + 100), large));
    }

    /** Sends to invalid and unregistered names in equal parts. */
    static Pattern names(Attached attached) {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < REQUESTS / 2; i++) {
            requests.add(Frames.send("no name " + i, "x"));
            requests.add(Frames.send("nobody-" + i, "x"));
        }
        return always(requests);
    }

    /** Small messages to this peer or group. */
    static Pattern sends(String to) {
        return always(Collections.nCopies(REQUESTS, Frames.send(to, "x")));
    }

    /**
     * Creates groups up to one below the peer's limit. It then repeatedly creates, leaves and deletes the last one, and tries to exceed the
     * limit.
     */
    static Pattern groups(String attacker) {
        return (sequence, number) -> {
            List<Request> requests = new ArrayList<>();
            String prefix = attacker + "-" + number + "-";
            for (int i = 0; number == 0 && i < REQUESTS - 1; i++) {
                requests.add(Frames.createGroup(prefix + i));
            }
            for (int i = 0; number > 0 && i < REQUESTS / 4; i++) {
                String group = prefix + i;
                requests.add(Frames.createGroup(group));
                requests.add(Frames.createGroup(group + "-more"));
                requests.add(leave(group));
                requests.add(Request.newBuilder()
                        .setChangeGroup(ChangeGroup.newBuilder()
                                .setGroup(group)
                                .setDelete(ChangeGroup.Delete.getDefaultInstance()))
                        .build());
            }
            return Frames.requests(sequence, 1, requests);
        };
    }

    /** Joins the group, marks the group and the attacker's own conversation as read, and leaves the group. */
    static Pattern marks(String attacker, String group) {
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < REQUESTS / 4; i++) {
            requests.add(Frames.joinGroup(group));
            requests.add(Frames.markRead(group, 0));
            requests.add(Frames.markRead(attacker + "~" + attacker, 0));
            requests.add(leave(group));
        }
        return always(requests);
    }

    static Pattern pings(Attached attached) {
        return (sequence, number) -> Frames.ping(number);
    }

    private static Request leave(String group) {
        return Request.newBuilder()
                .setLeaveGroup(LeaveGroup.newBuilder().setGroup(group))
                .build();
    }
}
