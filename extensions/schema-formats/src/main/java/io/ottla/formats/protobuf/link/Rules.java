package io.ottla.formats.protobuf.link;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions.OptionTargetType;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.formats.protobuf.syntax.Draft;
import io.ottla.formats.protobuf.syntax.Range;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The rules for a new schema that protoc has and protobuf-java lacks, with {@link NameRules} and {@link FeatureRules}. */
final class Rules {
    private static final Range FOR_PROTOBUF = new Range(19_000, 19_999);

    private final Draft draft;
    private final FileDescriptor file;
    private final boolean isProto3;
    private final NameRules names;
    private final FeatureRules features;

    Rules(Draft draft, FileDescriptor file) {
        this.draft = draft;
        this.file = file;
        isProto3 = Fields.isProto3(file);
        names = new NameRules(draft, file);
        features = new FeatureRules(draft, Syntax.of(file));
    }

    void check() throws InvalidSchemaException {
        features.check(file);
        scope(file.getMessageTypes(), file.getEnumTypes(), file.getExtensions());
        names.checkScopes();
    }

    private void scope(List<Descriptor> messages, List<EnumDescriptor> enums, List<FieldDescriptor> extensions)
            throws InvalidSchemaException {
        for (Descriptor message : messages) {
            message(message);
            scope(message.getNestedTypes(), message.getEnumTypes(), message.getExtensions());
        }
        for (EnumDescriptor enumeration : enums) {
            enumeration(enumeration);
        }
        for (FieldDescriptor extension : extensions) {
            field(extension);
            forbid(extension.isRequired(), extension, "is an extension, so it cannot be required");
        }
    }

    private void message(Descriptor message) throws InvalidSchemaException {
        DescriptorProto proto = message.toProto();
        forbid(proto.getOptions().getMessageSetWireFormat(), message, "is a MessageSet, which is not supported");
        forbid(isProto3 && proto.getExtensionRangeCount() > 0, message, "has extensions, which proto3 does not allow");
        List<Range> ranges = new ArrayList<>(Range.reservedIn(proto));
        proto.getExtensionRangeList().forEach(range -> ranges.add(Range.until(range.getStart(), range.getEnd())));
        NavigableMap<Integer, Range> taken = disjoint(message, ranges);
        Set<String> reservedNames = new HashSet<>(proto.getReservedNameList());
        for (FieldDescriptor field : message.getFields()) {
            field(field);
            forbid(reservedNames.contains(field.getName()), field, "has a reserved name");
            forbid(
                    contains(taken, field.getNumber()),
                    field,
                    "has the number " + field.getNumber() + ", which is reserved or left to extensions");
        }
        names.checkJsonNames(message);
        features.check(message, proto.getOptions().getFeatures(), OptionTargetType.TARGET_TYPE_MESSAGE);
    }

    private void field(FieldDescriptor field) throws InvalidSchemaException {
        forbid(
                field.getNumber() >= FOR_PROTOBUF.first() && field.getNumber() <= FOR_PROTOBUF.last(),
                field,
                "has a number from 19000 to 19999, which Protobuf keeps for itself");
        if (isProto3) {
            forbid(field.isRequired(), field, "is required, which proto3 does not allow");
            forbid(field.hasDefaultValue(), field, "has a default, which proto3 does not allow");
            forbid(Fields.isGroup(field), field, "is a group, which proto3 does not allow");
        }
        if (field.getType() == FieldDescriptor.Type.ENUM && field.getEnumType().isClosed()) {
            forbid(isProto3 && !field.isExtension(), field, "has a closed enum, which proto3 does not allow");
            forbid(
                    !field.isRepeated() && !field.hasPresence(),
                    field,
                    "has a closed enum, so it needs explicit presence");
        }
        features.check(field);
    }

    private void enumeration(EnumDescriptor enumeration) throws InvalidSchemaException {
        EnumDescriptorProto proto = enumeration.toProto();
        EnumValueDescriptor first = enumeration.getValues().getFirst();
        forbid(
                !enumeration.isClosed() && first.getNumber() != 0,
                first,
                "is the first value, so " + (isProto3 ? "proto3" : "an open enum") + " requires the number 0");
        names.checkShortNames(enumeration);
        features.check(enumeration, proto.getOptions().getFeatures(), OptionTargetType.TARGET_TYPE_ENUM);
        NavigableMap<Integer, Range> reserved = disjoint(enumeration, Range.reservedIn(proto));
        Set<String> reservedNames = new HashSet<>(proto.getReservedNameList());
        Set<Integer> numbers = new HashSet<>();
        for (EnumValueDescriptor value : enumeration.getValues()) {
            forbid(reservedNames.contains(value.getName()), value, "has a reserved name");
            forbid(contains(reserved, value.getNumber()), value, "has a reserved number");
            forbid(
                    !numbers.add(value.getNumber()) && !proto.getOptions().getAllowAlias(),
                    value,
                    "has the number of another value. Change it, or set the option allow_alias");
        }
    }

    /** Returns the ranges by their first numbers. */
    private NavigableMap<Integer, Range> disjoint(GenericDescriptor owner, List<Range> ranges)
            throws InvalidSchemaException {
        NavigableMap<Integer, Range> byFirst = new TreeMap<>();
        for (Range range : ranges) {
            Map.Entry<Integer, Range> before = byFirst.floorEntry(range.last());
            forbid(before != null && before.getValue().last() >= range.first(), owner, "has ranges that overlap");
            byFirst.put(range.first(), range);
        }
        return byFirst;
    }

    private static boolean contains(NavigableMap<Integer, Range> ranges, int number) {
        Map.Entry<Integer, Range> before = ranges.floorEntry(number);
        return before != null && before.getValue().last() >= number;
    }

    private void forbid(boolean isBroken, GenericDescriptor declaration, String problem) throws InvalidSchemaException {
        if (isBroken) {
            throw draft.fault(declaration.getFullName(), " " + problem);
        }
    }
}
