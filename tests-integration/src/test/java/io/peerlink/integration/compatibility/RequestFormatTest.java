package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TextFormat;
import io.peerlink.protocol.v1.FormatOptions;
import io.peerlink.schema.RequestFormats;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a request has gained since the last release declares its log format. An older leader would otherwise ignore it. */
final class RequestFormatTest {
    private static final String SAMPLE = """
        name: "sample.proto" package: "p" syntax: "proto3"
        message_type { name: "Call" field { name: "inner" number: 1 type: TYPE_MESSAGE type_name: ".p.Inner" } }
        message_type { name: "Inner" field { name: "kind" number: 1 type: TYPE_ENUM type_name: ".p.Kind" } }
        message_type { name: "Reply" }
        enum_type { name: "Kind" value { name: "NONE" number: 0 } }
        service { name: "S" method { name: "Get" input_type: ".p.Call" output_type: ".p.Reply" } }
        """;

    @Test
    void everyNewPartOfARequestDeclaresItsFormat() throws IOException, ReflectiveOperationException {
        Check check = new Check(Signatures.read(Baseline.last(Baseline.PROTO_SCHEMA)));
        ProtoSchema.descriptors().stream()
                .filter(file -> file.getPackage().equals("peerlink.v1"))
                .forEach(check::visit);

        assertThat(check.visited).contains("peerlink.v1.Send", "peerlink.v1.PutUserRequest");
        assertThat(check.undeclared).as("add an option from options.proto").isEmpty();
        assertThat(RequestFormats.NEWEST).isEqualTo(Formats.NEWEST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        name: "Inner" | field { name: "f" number: 2 type: TYPE_BOOL }                                             | p.Inner.f
        name: "Inner" | field { name: "f" number: 2 type: TYPE_BOOL options { [peerlink.v1.log_format]: 99 } }    | p.Inner.f
        name: "Inner" | field { name: "f" number: 2 type: TYPE_BOOL options { [peerlink.v1.log_format]: 0 } }     | ''
        name: "Reply" | field { name: "f" number: 2 type: TYPE_BOOL }                                             | ''
        number: 0 }   | value { name: "MORE" number: 1 }                                                          | p.Kind.MORE
        """)
    void findsAnAdditionWithoutAValidDeclaration(String place, String addition, String finding) throws Exception {
        Check check = new Check(ProtoSchema.of(List.of(parse(SAMPLE))));
        check.visit(
                FileDescriptor.buildFrom(parse(SAMPLE.replace(place, place + " " + addition)), new FileDescriptor[0]));

        assertThat(String.join(" ", check.undeclared)).isEqualTo(finding);
    }

    private static FileDescriptorProto parse(String text) throws IOException {
        ExtensionRegistry options = ExtensionRegistry.newInstance();
        FormatOptions.registerAllExtensions(options);
        return TextFormat.parse(text, options, FileDescriptorProto.class);
    }

    /** Follows the released parts of each request. A declaration on a new part covers everything inside it. */
    private static final class Check {
        private final Signatures released;
        private final Set<String> visited = new HashSet<>();
        private final List<String> undeclared = new ArrayList<>();

        private Check(Signatures released) {
            this.released = released;
        }

        private void visit(FileDescriptor file) {
            file.getServices().forEach(service -> service.getMethods().forEach(method -> visit(method.getInputType())));
        }

        private void visit(Descriptor message) {
            if (!visited.add(message.getFullName())) {
                return;
            }
            if (released.types().contains(message.getFullName())) {
                message.getFields().forEach(this::visit);
            } else {
                require(
                        message.getFullName(),
                        message.getOptions().hasExtension(FormatOptions.requestLogFormat),
                        message.getOptions().getExtension(FormatOptions.requestLogFormat));
            }
        }

        private void visit(FieldDescriptor field) {
            if (!isReleased(field.getContainingType().getFullName(), field.getName(), field.getNumber())) {
                require(
                        field.getFullName(),
                        field.getOptions().hasExtension(FormatOptions.logFormat),
                        field.getOptions().getExtension(FormatOptions.logFormat));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                visit(field.getMessageType());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM
                    && visited.add(field.getEnumType().getFullName())) {
                field.getEnumType().getValues().forEach(this::visit);
            }
        }

        private void visit(EnumValueDescriptor value) {
            if (!isReleased(value.getType().getFullName(), value.getName(), value.getNumber())) {
                require(
                        value.getFullName(),
                        value.getOptions().hasExtension(FormatOptions.valueLogFormat),
                        value.getOptions().getExtension(FormatOptions.valueLogFormat));
            }
        }

        private boolean isReleased(String type, String name, int number) {
            return released.members(type).stream()
                    .anyMatch(member -> (" " + member + " ").contains(" " + name + " = " + number + " "));
        }

        private void require(String name, boolean declared, int format) {
            if (!declared || (format != 0 && format != Formats.NEWEST)) {
                undeclared.add(name);
            }
        }
    }
}
