package io.peerlink.server.raft.transport;

import io.peerlink.server.raft.HistoryCheck;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Carries the stamps of a {@link HistoryCheck} in Raft requests. Ratis has no way to add a gRPC header, so a stamp is an unknown field of
 * the request's envelope.
 */
public final class RequestStamps {
    /** Far above the field numbers that Ratis uses. */
    private static final int FIELD = 1_000;

    private RequestStamps() {}

    public static RaftRpcRequestProto add(RaftRpcRequestProto envelope, HistoryCheck history) {
        UnknownFieldSet.Field stamp = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(
                        history.stampFor(envelope.getReplyId().toStringUtf8())))
                .build();
        return envelope.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, stamp).build())
                .build();
    }

    /** Returns the stamp, which is empty if the request has none. */
    static byte[] of(RaftRpcRequestProto envelope) {
        return ByteString.copyFrom(envelope.getUnknownFields().getField(FIELD).getLengthDelimitedList())
                .toByteArray();
    }
}
