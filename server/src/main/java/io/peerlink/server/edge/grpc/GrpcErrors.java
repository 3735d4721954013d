package io.peerlink.server.edge.grpc;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.ErrorMapper;

/** Renders errors as gRPC statuses, with the code, hint and leader address in an {@link ErrorInfo}. */
final class GrpcErrors {
    private static final String DOMAIN = "peerlink";

    private GrpcErrors() {}

    static StatusRuntimeException status(Error error) {
        ErrorInfo info = ErrorInfo.newBuilder()
                .setReason(error.getCode().name())
                .setDomain(DOMAIN)
                .putMetadata("hint", error.getHint())
                .putMetadata("retryable", String.valueOf(error.getRetryable()))
                .putMetadata("leader_address", error.getLeaderAddress())
                .build();
        return StatusProto.toStatusRuntimeException(com.google.rpc.Status.newBuilder()
                .setCode(statusCode(error.getCode()).getNumber())
                .setMessage(error.getCode().name() + ": " + error.getMessage())
                .addDetails(Any.pack(info))
                .build());
    }

    static StatusRuntimeException status(Throwable failure) {
        return status(ErrorMapper.error(failure));
    }

    private static Code statusCode(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED, OPERATOR_NEEDED, BAD_SIGNATURE, BAD_TOKEN -> Code.UNAUTHENTICATED;
            case NOT_PERMITTED, NOT_A_MEMBER, WRONG_KEY, BANNED, NOT_INVITED, ROLE_TOO_LOW, READ_ONLY ->
                Code.PERMISSION_DENIED;
            case UNKNOWN_MESSAGE, UNKNOWN_CONVERSATION, UNKNOWN_NAME, UNKNOWN_ROUTER, UNKNOWN_TOKEN -> Code.NOT_FOUND;
            case NOT_LEADER, SHUTTING_DOWN, ROUTER_UNREACHABLE, UPGRADE_PENDING -> Code.UNAVAILABLE;
            case ROUTER_EXISTS, NAME_TAKEN, GROUP_EXISTS, ALREADY_A_MEMBER -> Code.ALREADY_EXISTS;
            case CHANGE_REFUSED, IDEMPOTENCY_CONFLICT, LEASE_LOST, ALREADY_ACKNOWLEDGED -> Code.FAILED_PRECONDITION;
            case OUTCOME_UNKNOWN -> Code.ABORTED;
            case OVERLOADED, STORAGE_LOW, RATE_LIMITED, FANOUT_LIMITED, INBOX_FULL, INBOX_BYTES_FULL, TOO_MANY_TOKENS ->
                Code.RESOURCE_EXHAUSTED;
            case INTERNAL -> Code.INTERNAL;
            default -> Code.INVALID_ARGUMENT;
        };
    }
}
