package io.peerlink.server.edge.api;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.peerlink.protocol.v1.FormatOptions;
import io.peerlink.protocol.v1.FormatOptions.OperationTraits;
import io.peerlink.protocol.v1.NotificationsGrpc;
import io.peerlink.protocol.v1.WebhooksGrpc;
import io.peerlink.server.edge.api.Operation.Trait;
import io.peerlink.statemachine.Formats;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Builds the {@link Operations} from the option {@code operation} that each unary RPC has in the schema. */
final class OperationTable {
    private final Map<String, Operation<?, ?>> byMethod = new LinkedHashMap<>();

    <Q extends Message, R extends Message> Operation<Q, R> add(MethodDescriptor<Q, R> method) {
        OperationTraits declared = ((ProtoMethodDescriptorSupplier)
                        Objects.requireNonNull(method.getSchemaDescriptor()))
                .getMethodDescriptor()
                .getOptions()
                .getExtension(FormatOptions.operation);
        Access access = Access.valueOf(declared.getAccess().name());
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (declared.getReadOnly()) {
            traits.add(Trait.READ_ONLY);
        }
        if (!declared.getLocal()) {
            traits.add(executedBy(method, access));
        }
        Operation<Q, R> operation = new Operation<>(
                method.getFullMethodName(),
                prototype(method.getRequestMarshaller()),
                prototype(method.getResponseMarshaller()),
                access,
                Math.max(declared.getLogFormat(), Formats.BASELINE),
                traits);
        byMethod.put(operation.method(), operation);
        return operation;
    }

    List<Operation<?, ?>> all() {
        return List.copyOf(byMethod.values());
    }

    Optional<Operation<?, ?>> named(String method) {
        return Optional.ofNullable(byMethod.get(method));
    }

    /** The leader audits the operators' calls and holds the state of the webhooks and the notifications. */
    private static Trait executedBy(MethodDescriptor<?, ?> method, Access access) {
        return access == Access.OPERATOR
                        || WebhooksGrpc.SERVICE_NAME.equals(method.getServiceName())
                        || NotificationsGrpc.SERVICE_NAME.equals(method.getServiceName())
                ? Trait.LEADER_ONLY
                : Trait.CURRENT_REPLICA;
    }

    private static <T> T prototype(MethodDescriptor.Marshaller<T> marshaller) {
        return Objects.requireNonNull(((MethodDescriptor.PrototypeMarshaller<T>) marshaller).getMessagePrototype());
    }
}
