package io.peerlink.schema;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.FormatOptions;
import io.peerlink.protocol.v1.FormatOptions.ErrorTraits;
import io.peerlink.protocol.v1.SdkError;

/** Finds an error code's category, statuses and exit code, which {@code errors.proto} and {@code sdk_errors.proto} declare. */
public final class ErrorSchema {
    private ErrorSchema() {}

    /** Treats a missing or unknown code as {@code BAD_REQUEST}. */
    public static ErrorTraits traits(ErrorCode code) {
        boolean declared = code != ErrorCode.ERROR_CODE_UNSPECIFIED && code != ErrorCode.UNRECOGNIZED;
        return traits((declared ? code : ErrorCode.BAD_REQUEST).getValueDescriptor());
    }

    /** Finds a router's or an SDK's code by its name. */
    public static ErrorTraits traits(String code) {
        EnumValueDescriptor value = ErrorCode.getDescriptor().findValueByName(code);
        return traits(value != null ? value : SdkError.Code.valueOf(code).getValueDescriptor());
    }

    private static ErrorTraits traits(EnumValueDescriptor value) {
        return value.getOptions().getExtension(FormatOptions.error);
    }
}
