package io.ottla.formats.protobuf.model;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.JavaFeaturesProto;
import java.util.List;
import java.util.Optional;

/** The files with the features that an edition has for one language. protobuf-java carries only Java's. */
final class LanguageFeatures {
    private static final List<FileDescriptor> FILES =
            List.of(JavaFeaturesProto.getDescriptor(), cpp(), go(), file("c_sharp", 1004, message("CSharpFeatures")));

    private LanguageFeatures() {}

    static List<FileDescriptor> all() {
        return FILES;
    }

    static Optional<FileDescriptor> find(String path) {
        return FILES.stream().filter(file -> file.getName().equals(path)).findFirst();
    }

    private static FileDescriptor cpp() {
        DescriptorProto.Builder features = message("CppFeatures");
        addFlag(features, "legacy_closed_enum");
        addChoice(features, "string_type", "StringType", "STRING_TYPE_UNKNOWN VIEW CORD STRING");
        addFlag(features, "enum_name_uses_string_view");
        return file("cpp", 1000, features);
    }

    private static FileDescriptor go() {
        DescriptorProto.Builder features = message("GoFeatures");
        addFlag(features, "legacy_unmarshal_json_enum");
        addChoice(features, "api_level", "APILevel", "API_LEVEL_UNSPECIFIED API_OPEN API_HYBRID API_OPAQUE");
        addChoice(
                features,
                "strip_enum_prefix",
                "StripEnumPrefix",
                "STRIP_ENUM_PREFIX_UNSPECIFIED STRIP_ENUM_PREFIX_KEEP STRIP_ENUM_PREFIX_GENERATE_BOTH STRIP_ENUM_PREFIX_STRIP");
        return file("go", 1002, features);
    }

    private static DescriptorProto.Builder message(String name) {
        return DescriptorProto.newBuilder().setName(name);
    }

    private static void addFlag(DescriptorProto.Builder features, String name) {
        features.addField(BuiltIns.scalar(name, features.getFieldCount() + 1, FieldDescriptor.Type.BOOL));
    }

    /** @param values in the order of their numbers, from 0 on */
    private static void addChoice(DescriptorProto.Builder features, String name, String typeName, String values) {
        EnumDescriptorProto.Builder type = features.addEnumTypeBuilder().setName(typeName);
        for (String value : values.split(" ", -1)) {
            type.addValue(EnumValueDescriptorProto.newBuilder().setName(value).setNumber(type.getValueCount()));
        }
        features.addField(BuiltIns.scalar(name, features.getFieldCount() + 1, FieldDescriptor.Type.ENUM)
                .setTypeName(typeName));
    }

    private static FileDescriptor file(String language, int number, DescriptorProto.Builder features) {
        FileDescriptor options = DescriptorProtos.getDescriptor();
        return BuiltIns.build(
                FileDescriptorProto.newBuilder()
                        .setName("google/protobuf/" + language + "_features.proto")
                        .setPackage("pb")
                        .addDependency(options.getName())
                        .addMessageType(features)
                        .addExtension(BuiltIns.message(language.replace("_", ""), number, features.getName())
                                .setExtendee(".google.protobuf.FeatureSet")),
                options);
    }
}
