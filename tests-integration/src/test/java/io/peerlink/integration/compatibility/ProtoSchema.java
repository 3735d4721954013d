package io.peerlink.integration.compatibility;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.GeneratedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Extracts the names, numbers and types that the .proto files define, and finds the changes that break them. */
final class ProtoSchema {
    private static final Pattern STORED = Pattern.compile("peerlink\\.(log|state)\\.");
    private static final Pattern FIELD = Pattern.compile("(\\w+) = (\\d+)");

    private ProtoSchema() {}

    /** The compiled .proto files of the public protocol, the log commands and the state records. */
    static List<FileDescriptorProto> files() throws IOException, ReflectiveOperationException {
        return descriptors().stream().map(FileDescriptor::toProto).toList();
    }

    static List<FileDescriptor> descriptors() throws IOException, ReflectiveOperationException {
        List<FileDescriptor> files = new ArrayList<>();
        for (Class<?> type : PackageClasses.of(name -> name.matches("io\\.peerlink\\..*\\.v\\d+"))) {
            if (GeneratedFile.class.isAssignableFrom(type)) {
                files.add((FileDescriptor) type.getMethod("getDescriptor").invoke(null));
            }
        }
        return files;
    }

    static Signatures of(List<FileDescriptorProto> files) {
        Signatures schema = new Signatures();
        for (FileDescriptorProto file : files) {
            schema.add(file.getName(), "syntax " + file.getSyntax());
            schema.add(file.getName(), "package " + file.getPackage());
            file.getMessageTypeList().forEach(message -> add(schema, file.getPackage(), message));
            file.getEnumTypeList().forEach(values -> add(schema, file.getPackage(), values));
            file.getServiceList().forEach(service -> add(schema, file.getPackage(), service));
        }
        return schema;
    }

    /**
     * Describes each definition of the baseline that was removed or changed. Additions are compatible. A field may be removed if its number
     * is reserved and the manual does not show it, unless logs or tables can contain it.
     */
    static List<String> breakingChanges(Signatures baseline, Manual manual, Signatures current) {
        Signatures required = new Signatures();
        for (String type : baseline.types()) {
            baseline.members(type).stream()
                    .filter(member ->
                            STORED.matcher(type).lookingAt() || !isRetired(member, manual, current.members(type)))
                    .forEach(member -> required.add(type, member));
        }
        return required.missingFrom(current, Set::contains);
    }

    private static boolean isRetired(String member, Manual manual, Set<String> current) {
        Matcher field = FIELD.matcher(member);
        return field.find() && !manual.shows(field.group(1)) && current.contains("reserved " + field.group(2));
    }

    private static void add(Signatures schema, String scope, DescriptorProto message) {
        String name = scope + "." + message.getName();
        schema.add(name, "message");
        message.getFieldList().forEach(field -> schema.add(name, signature(message, field)));
        message.getReservedRangeList().forEach(range -> reserve(schema, name, range.getStart(), range.getEnd() - 1));
        message.getReservedNameList().forEach(reserved -> schema.add(name, "reserved " + reserved));
        message.getNestedTypeList().forEach(nested -> add(schema, name, nested));
        message.getEnumTypeList().forEach(nested -> add(schema, name, nested));
    }

    private static String signature(DescriptorProto message, FieldDescriptorProto field) {
        String label = "";
        if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
            label = "repeated ";
        } else if (field.getProto3Optional()) {
            label = "optional ";
        } else if (field.hasOneofIndex()) {
            label = "oneof " + message.getOneofDecl(field.getOneofIndex()).getName() + ": ";
        }
        String type = field.hasTypeName()
                ? field.getTypeName()
                : field.getType().name().replace("TYPE_", "").toLowerCase(Locale.ROOT);
        return label + type + " " + field.getName() + " = " + field.getNumber()
                + (field.hasJsonName() ? " json " + field.getJsonName() : "");
    }

    private static void add(Signatures schema, String scope, EnumDescriptorProto values) {
        String name = scope + "." + values.getName();
        schema.add(name, "enum");
        values.getValueList().forEach(value -> schema.add(name, value.getName() + " = " + value.getNumber()));
        values.getReservedRangeList().forEach(range -> reserve(schema, name, range.getStart(), range.getEnd()));
        values.getReservedNameList().forEach(reserved -> schema.add(name, "reserved " + reserved));
    }

    private static void add(Signatures schema, String scope, ServiceDescriptorProto service) {
        for (MethodDescriptorProto method : service.getMethodList()) {
            schema.add(
                    scope + "." + service.getName(),
                    "rpc " + method.getName() + "(" + (method.getClientStreaming() ? "stream " : "")
                            + method.getInputType() + ") returns (" + (method.getServerStreaming() ? "stream " : "")
                            + method.getOutputType() + ")");
        }
    }

    /** Lists each number, so that ranges may be merged or extended. */
    private static void reserve(Signatures schema, String type, int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> schema.add(type, "reserved " + number));
    }
}
