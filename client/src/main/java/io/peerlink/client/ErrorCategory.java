package io.peerlink.client;

import io.peerlink.schema.ErrorSchema;

/** Groups the {@link ErrorCode}s by how a program reacts to them. The JavaScript and Python clients have the same categories. */
public enum ErrorCategory {
    /** The call or the client's setup is wrong. */
    INVALID,
    /** A credential, key or certificate was not accepted. */
    UNAUTHENTICATED,
    /** The caller may not do this. */
    FORBIDDEN,
    /** Something that the call names does not exist. */
    NOT_FOUND,
    /** The current state does not allow the call. */
    CONFLICT,
    /** A rate, quota or buffer is exhausted. */
    LIMITED,
    /** The call cannot be served now. */
    UNAVAILABLE,
    /** The call may or may not have taken effect. */
    OUTCOME_UNKNOWN,
    /** A reply, a state or a job took too long. */
    TIMEOUT,
    /** A handler failed or gave up. */
    FAILED,
    /** The message or job was cancelled. */
    CANCELLED,
    /** The message expired, or its recipient left. */
    UNDELIVERED,
    /** The client or the worker was closed. */
    CLOSED,
    /** Anything else, including a code that the SDK does not know. */
    OTHER;

    static ErrorCategory of(ErrorCode code) {
        return valueOf(ErrorSchema.traits(code.name()).getCategory().name());
    }
}
