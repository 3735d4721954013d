package io.peerlink.schema;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.peerlink.protocol.v1.FormatOptions;
import io.peerlink.protocol.v1.Request;
import java.util.List;
import java.util.Map;

/**
 * Finds the log format that a request needs, from the options of {@code options.proto}. It uses reflection, so callers skip it for the
 * {@linkplain #NEWEST newest} format.
 */
public final class RequestFormats {
    /** No declaration names a higher format. */
    public static final int NEWEST = 20;

    private RequestFormats() {}

    /** Returns the format that the cluster must have, or 0 if any will do. */
    public static int neededByCluster(Message request) {
        return needed(request, false);
    }

    /** Returns the format that the receiving router must support, or 0 if any will do. */
    public static int neededByRouter(Message request) {
        return needed(request, true);
    }

    private static int needed(Message message, boolean byRouter) {
        int format = message.getDescriptorForType().getOptions().getExtension(FormatOptions.requestLogFormat);
        for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
            // An older router refuses an unknown kind of session request by itself.
            boolean exempt = byRouter && message instanceof Request;
            int own = exempt ? 0 : field.getKey().getOptions().getExtension(FormatOptions.logFormat);
            format = Math.max(format, Math.max(own, neededByValue(field.getValue(), byRouter)));
        }
        return format;
    }

    private static int neededByValue(Object value, boolean byRouter) {
        if (value instanceof List<?> values) {
            return values.stream()
                    .mapToInt(each -> neededByValue(each, byRouter))
                    .max()
                    .orElse(0);
        }
        if (value instanceof EnumValueDescriptor constant) {
            return constant.getOptions().getExtension(FormatOptions.valueLogFormat);
        }
        return value instanceof Message message ? needed(message, byRouter) : 0;
    }
}
