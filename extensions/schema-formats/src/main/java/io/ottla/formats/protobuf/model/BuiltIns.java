package io.ottla.formats.protobuf.model;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.google.protobuf.compiler.PluginProtos;
import com.google.type.CalendarPeriodProto;
import com.google.type.ColorProto;
import com.google.type.DateProto;
import com.google.type.DateTimeProto;
import com.google.type.DayOfWeekProto;
import com.google.type.DecimalProto;
import com.google.type.ExprProto;
import com.google.type.FractionProto;
import com.google.type.IntervalProto;
import com.google.type.LatLngProto;
import com.google.type.LocalizedTextProto;
import com.google.type.MoneyProto;
import com.google.type.MonthProto;
import com.google.type.PhoneNumberProto;
import com.google.type.PostalAddressProto;
import com.google.type.QuaternionProto;
import com.google.type.TimeOfDayProto;
import java.util.List;
import java.util.Optional;

/** The files that clients import without registering them. */
public final class BuiltIns {
    private static final int META_NUMBER = 1088;
    private static final FileDescriptor META = meta();

    private BuiltIns() {}

    public static FileDescriptor confluentMeta() {
        return META;
    }

    public static Optional<FileDescriptor> find(String path) {
        return Optional.ofNullable(
                switch (path) {
                    case "google/protobuf/any.proto" -> AnyProto.getDescriptor();
                    case "google/protobuf/api.proto" -> ApiProto.getDescriptor();
                    case "google/protobuf/compiler/plugin.proto" -> PluginProtos.getDescriptor();
                    case "google/protobuf/descriptor.proto" -> DescriptorProtos.getDescriptor();
                    case "google/protobuf/duration.proto" -> DurationProto.getDescriptor();
                    case "google/protobuf/empty.proto" -> EmptyProto.getDescriptor();
                    case "google/protobuf/field_mask.proto" -> FieldMaskProto.getDescriptor();
                    case "google/protobuf/source_context.proto" -> SourceContextProto.getDescriptor();
                    case "google/protobuf/struct.proto" -> StructProto.getDescriptor();
                    case "google/protobuf/timestamp.proto" -> TimestampProto.getDescriptor();
                    case "google/protobuf/type.proto" -> TypeProto.getDescriptor();
                    case "google/protobuf/wrappers.proto" -> WrappersProto.getDescriptor();
                    case "google/type/calendar_period.proto" -> CalendarPeriodProto.getDescriptor();
                    case "google/type/color.proto" -> ColorProto.getDescriptor();
                    case "google/type/date.proto" -> DateProto.getDescriptor();
                    case "google/type/datetime.proto" -> DateTimeProto.getDescriptor();
                    case "google/type/dayofweek.proto" -> DayOfWeekProto.getDescriptor();
                    case "google/type/decimal.proto" -> DecimalProto.getDescriptor();
                    case "google/type/expr.proto" -> ExprProto.getDescriptor();
                    case "google/type/fraction.proto" -> FractionProto.getDescriptor();
                    case "google/type/interval.proto" -> IntervalProto.getDescriptor();
                    case "google/type/latlng.proto" -> LatLngProto.getDescriptor();
                    case "google/type/localized_text.proto" -> LocalizedTextProto.getDescriptor();
                    case "google/type/money.proto" -> MoneyProto.getDescriptor();
                    case "google/type/month.proto" -> MonthProto.getDescriptor();
                    case "google/type/phone_number.proto" -> PhoneNumberProto.getDescriptor();
                    case "google/type/postal_address.proto" -> PostalAddressProto.getDescriptor();
                    case "google/type/quaternion.proto" -> QuaternionProto.getDescriptor();
                    case "google/type/timeofday.proto" -> TimeOfDayProto.getDescriptor();
                    case "confluent/meta.proto" -> META;
                    // Java's client has the first path, and Python's the second.
                    case "confluent/type/decimal.proto", "confluent/types/decimal.proto" -> decimal(path);
                    default -> LanguageFeatures.find(path).orElse(null);
                });
    }

    private static FileDescriptor meta() {
        FileDescriptor options = DescriptorProtos.getDescriptor();
        FileDescriptorProto.Builder file = file("confluent/meta.proto", "confluent");
        file.addMessageTypeBuilder()
                .setName("Meta")
                .addField(scalar("doc", 1, FieldDescriptor.Type.STRING))
                .addField(message("params", 2, "ParamsEntry").setLabel(FieldDescriptorProto.Label.LABEL_REPEATED))
                .addField(scalar("tags", 3, FieldDescriptor.Type.STRING)
                        .setLabel(FieldDescriptorProto.Label.LABEL_REPEATED))
                .addNestedTypeBuilder()
                .setName("ParamsEntry")
                .setOptions(MessageOptions.newBuilder().setMapEntry(true))
                .addField(scalar("key", Maps.KEY, FieldDescriptor.Type.STRING))
                .addField(scalar("value", Maps.VALUE, FieldDescriptor.Type.STRING));
        for (String target : List.of("file", "message", "field", "enum", "enum_value")) {
            file.addExtension(message(target + "_meta", META_NUMBER, "Meta")
                    .setExtendee(".google.protobuf." + Names.inJson("_" + target) + "Options"));
        }
        return build(file.addDependency(options.getName()), options);
    }

    private static FileDescriptor decimal(String path) {
        FileDescriptorProto.Builder file = file(path, "confluent.type");
        file.addMessageTypeBuilder()
                .setName("Decimal")
                .addField(scalar("value", 1, FieldDescriptor.Type.BYTES))
                .addField(scalar("precision", 2, FieldDescriptor.Type.UINT32))
                .addField(scalar("scale", 3, FieldDescriptor.Type.INT32));
        return build(file);
    }

    private static FileDescriptorProto.Builder file(String path, String packageName) {
        return FileDescriptorProto.newBuilder()
                .setName(path)
                .setPackage(packageName)
                .setSyntax("proto3");
    }

    static FieldDescriptorProto.Builder scalar(String name, int number, FieldDescriptor.Type type) {
        return FieldDescriptorProto.newBuilder().setName(name).setNumber(number).setType(type.toProto());
    }

    static FieldDescriptorProto.Builder message(String name, int number, String type) {
        return scalar(name, number, FieldDescriptor.Type.MESSAGE).setTypeName(type);
    }

    static FileDescriptor build(FileDescriptorProto.Builder file, FileDescriptor... imports) {
        try {
            return FileDescriptor.buildFrom(file.build(), imports);
        } catch (DescriptorValidationException invalid) {
            throw new IllegalStateException(invalid);
        }
    }
}
