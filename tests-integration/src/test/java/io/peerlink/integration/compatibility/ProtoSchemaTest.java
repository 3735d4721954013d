package io.peerlink.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.peerlink.integration.structure.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released clients, logs and tables can be read with today's .proto files. */
final class ProtoSchemaTest {
    private static final String SAMPLE = """
            name: "sample.proto" package: "p" syntax: "proto3"
            message_type {
              name: "M"
              field { name: "id" number: 1 type: TYPE_UINT64 label: LABEL_OPTIONAL }
              field { name: "text" number: 2 type: TYPE_STRING oneof_index: 0 }
              oneof_decl { name: "body" }
              reserved_range { start: 3 end: 5 }
            }
            enum_type { name: "E" value { name: "NONE" number: 0 } value { name: "ONE" number: 7 } }
            service { name: "S" method { name: "Get" input_type: ".p.M" output_type: ".p.M" server_streaming: true } }
            """;

    @Test
    void theSchemasAreCompatibleWithTheLastRelease() throws Exception {
        Path baseline = Baseline.last(Baseline.PROTO_SCHEMA);
        Signatures released = Signatures.read(baseline);

        assertThat(released.types())
                .contains(
                        "peerlink/v1/session.proto", "peerlink/log/v1/command.proto", "peerlink/state/v1/record.proto");
        assertThat(ProtoSchema.breakingChanges(released, Manual.beside(baseline), ProtoSchema.of(ProtoSchema.files())))
                .isEmpty();
    }

    @Test
    void everyProtoFileIsChecked() throws Exception {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Checkout.root())) {
            for (Path root : modules.map(module -> module.resolve("src/main/proto"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> tree = Files.walk(root)) {
                    tree.filter(Files::isRegularFile)
                            .forEach(file -> sources.add(root.relativize(file).toString()));
                }
            }
        }

        assertThat(ProtoSchema.files())
                .extracting(FileDescriptorProto::getName)
                .containsExactlyInAnyOrderElementsOf(sources);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: "M"              | name: "N"               | p.M was removed
            package: "p"           | package: "q"            | p.S was removed
            number: 1              | number: 9               | uint64 id = 1
            name: "id"             | name: "key"             | uint64 id = 1
            TYPE_UINT64            | TYPE_SINT64             | uint64 id = 1
            LABEL_OPTIONAL         | LABEL_REPEATED          | uint64 id = 1
            oneof_index: 0         | ''                      | oneof body: string text = 2
            start: 3               | start: 4                | reserved 3
            number: 7              | number: 8               | ONE = 7
            name: "Get"            | name: "Fetch"           | rpc Get
            server_streaming: true | server_streaming: false | rpc Get
            """)
    void aBreakingChangeIsDetected(String before, String after, String finding) throws IOException {
        assertThat(changes(before, after)).anyMatch(found -> found.contains(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: "M" | name: "M" field { name: "added" number: 9 type: TYPE_BOOL }
            name: "E" | name: "E" value { name: "ADDED" number: 9 }
            name: "S" | name: "S" method { name: "Added" input_type: ".p.M" output_type: ".p.M" }
            end: 5    | end: 6
            """)
    void anAdditionPasses(String before, String after) throws IOException {
        assertThat(changes(before, after)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"p, `text`, true", "p, `id`, false", "peerlink.log.v1, `text`, false"})
    void aFieldMayGiveWayToAReservedNumberUnlessItIsShownOrStored(String scope, String manual, boolean passes)
            throws IOException {
        String before = SAMPLE.replace("package: \"p\"", "package: \"" + scope + "\"");
        String after = before.replaceFirst("field \\{ name: \"id\".*", "reserved_range { start: 1 end: 2 }");

        assertThat(ProtoSchema.breakingChanges(schema(before), Manual.ofText(manual), schema(after)))
                .hasSize(passes ? 0 : 1);
    }

    private static List<String> changes(String before, String after) throws IOException {
        assertThat(SAMPLE).contains(before);
        return ProtoSchema.breakingChanges(schema(SAMPLE), Manual.ofText(""), schema(SAMPLE.replace(before, after)));
    }

    private static Signatures schema(String text) throws IOException {
        return ProtoSchema.of(List.of(TextFormat.parse(text, FileDescriptorProto.class)));
    }
}
