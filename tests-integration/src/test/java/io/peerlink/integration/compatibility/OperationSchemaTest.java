package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.peerlink.protocol.v1.FormatOptions;
import io.peerlink.protocol.v1.FormatOptions.OperationTraits;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the option {@code operation} of the public protocol's unary RPCs. */
final class OperationSchemaTest {
    @Test
    void everyRpcHasAScopeAndAConstant() throws IOException, ReflectiveOperationException {
        List<MethodDescriptor> rpcs = unaryRpcs();

        assertThat(rpcs.stream()
                        .filter(rpc -> traits(rpc).getAccess() == OperationTraits.Access.ACCESS_UNSPECIFIED)
                        .map(MethodDescriptor::getFullName))
                .as("RPCs without the field access in their option")
                .isEmpty();
        assertThat(Operations.all().stream().map(operation -> operation.method().replace('/', '.')))
                .as("run python3 tests-integration/generate")
                .containsExactlyInAnyOrderElementsOf(
                        rpcs.stream().map(MethodDescriptor::getFullName).toList());
    }

    @Test
    void anUnreleasedRpcNeedsTheNewestFormat() throws IOException, ReflectiveOperationException {
        Signatures released = Signatures.read(Baseline.last(Baseline.PROTO_SCHEMA));

        assertThat(unaryRpcs().stream()
                        .filter(rpc -> !isIn(released, rpc) && traits(rpc).getLogFormat() != Formats.NEWEST)
                        .map(MethodDescriptor::getFullName))
                .as("new RPCs without log_format: %d", Formats.NEWEST)
                .isEmpty();
    }

    private static boolean isIn(Signatures schema, MethodDescriptor rpc) {
        String service = rpc.getService().getFullName();
        return schema.types().contains(service)
                && schema.members(service).stream().anyMatch(member -> member.startsWith("rpc " + rpc.getName() + "("));
    }

    private static OperationTraits traits(MethodDescriptor rpc) {
        return rpc.getOptions().getExtension(FormatOptions.operation);
    }

    private static List<MethodDescriptor> unaryRpcs() throws IOException, ReflectiveOperationException {
        return ProtoSchema.descriptors().stream()
                .filter(file -> file.getPackage().equals("peerlink.v1"))
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(rpc -> !rpc.isClientStreaming() && !rpc.isServerStreaming())
                .toList();
    }
}
