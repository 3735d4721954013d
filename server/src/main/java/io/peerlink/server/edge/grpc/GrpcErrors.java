package io.peerlink.server.edge.grpc;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.schema.ErrorSchema;
import io.peerlink.server.edge.protocol.ErrorMapper;

/** Renders errors as gRPC statuses, with the code, hint and leader address in an {@link ErrorInfo}. */
final class GrpcErrors {
    private static final String DOMAIN = "peerlink";

    private GrpcErrors() {}

    static StatusRuntimeException status(Error error) {
        ErrorInfo.Builder info = ErrorInfo.newBuilder()
                .setReason(error.getCode().name())
                .setDomain(DOMAIN)
                .putMetadata("hint", error.getHint())
                .putMetadata("retryable", String.valueOf(error.getRetryable()))
                .putMetadata("leader_address", error.getLeaderAddress());
        if (error.getRetryAfterMs() > 0) {
            info.putMetadata("retry_after_ms", String.valueOf(error.getRetryAfterMs()));
        }
        if (error.hasLast()) {
            info.putMetadata("last", String.valueOf(error.getLast()));
        }
        if (error.getErased()) {
            info.putMetadata("erased", "true");
        }
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(statusCode(error.getCode()).getNumber())
                .setMessage(error.getCode().name() + ": " + error.getMessage())
                .addDetails(Any.pack(info.build()))
                .build());
    }

    static StatusRuntimeException status(Throwable failure) {
        return status(ErrorMapper.error(failure));
    }

    private static Code statusCode(ErrorCode code) {
        return Code.valueOf(ErrorSchema.traits(code).getGrpc());
    }
}
