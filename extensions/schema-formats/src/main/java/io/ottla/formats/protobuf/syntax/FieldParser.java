package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads fields, among them maps and groups. */
final class FieldParser {
    private static final Map<String, FieldDescriptor.Type> SCALARS = Stream.of(FieldDescriptor.Type.values())
            .filter(type -> type.getJavaType() != FieldDescriptor.JavaType.MESSAGE && type != FieldDescriptor.Type.ENUM)
            .collect(Collectors.toMap(Names::keyword, type -> type));

    /** The block that a field stands in. */
    enum Place {
        MESSAGE,
        ONEOF,
        EXTEND
    }

    private final Tokens tokens;
    private final Declarations declarations;
    private final Syntax syntax;
    private final MessageParser groups;

    FieldParser(Tokens tokens, Declarations declarations, Syntax syntax, MessageParser groups) {
        this.tokens = tokens;
        this.declarations = declarations;
        this.syntax = syntax;
        this.groups = groups;
    }

    /** @param types takes the message that a map or a group declares */
    FieldDescriptorProto.Builder field(String scope, Place place, Consumer<DescriptorProto> types)
            throws InvalidSchemaException {
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder();
        int line = tokens.line();
        if (syntax.isEdition() && (tokens.isAt("optional") || tokens.isAt("required"))) {
            throw tokens.fault("a field of an edition cannot be optional or required. Use features.field_presence");
        }
        boolean hasLabel = label(field);
        if (hasLabel && place == Place.ONEOF) {
            throw Tokens.faultIn(line, "a field of a oneof cannot be optional, required or repeated");
        }
        String type = tokens.reference("the type of a field");
        if (type.equals("map") && tokens.accept("<")) {
            if (hasLabel || place != Place.MESSAGE) {
                throw Tokens.faultIn(line, "a map cannot have a label, be in a oneof, or be an extension");
            }
            types.accept(map(scope, field));
        } else if (!hasLabel && syntax == Syntax.PROTO2 && place != Place.ONEOF) {
            throw Tokens.faultIn(
                    line,
                    "a field of proto2 begins with optional, required or repeated."
                            + " For proto3, begin the file with syntax = \"proto3\";");
        } else if (type.equals("group")) {
            types.accept(group(scope, field));
        } else {
            setType(field, type).setName(declarations.name(scope, "a field"));
            numberAndOptions(field);
            tokens.expect(";");
        }
        return field;
    }

    private boolean label(FieldDescriptorProto.Builder field) throws InvalidSchemaException {
        field.setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL);
        if (tokens.accept("repeated")) {
            field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
        } else if (tokens.accept("required")) {
            field.setLabel(FieldDescriptorProto.Label.LABEL_REQUIRED);
        } else if (!tokens.accept("optional")) {
            return false;
        } else if (syntax == Syntax.PROTO3) {
            field.setProto3Optional(true);
        }
        return true;
    }

    private static FieldDescriptorProto.Builder setType(FieldDescriptorProto.Builder field, String type) {
        return SCALARS.containsKey(type) ? field.setType(SCALARS.get(type).toProto()) : field.setTypeName(type);
    }

    private DescriptorProto map(String scope, FieldDescriptorProto.Builder field) throws InvalidSchemaException {
        int line = tokens.line();
        String keyType = tokens.reference("the type of a key");
        if (!SCALARS.containsKey(keyType) || !Maps.canBeKey(SCALARS.get(keyType))) {
            throw Tokens.faultIn(line, "the key of a map must be an integer, a bool or a string, but is " + keyType);
        }
        tokens.expect(",");
        String valueType = tokens.reference("the type of a value");
        tokens.expect(">");
        field.setName(declarations.name(scope, "a field"));
        String name = declarations.add(scope, Maps.entryName(field.getName()), line);
        declarations.add(Names.join(scope, name), "value", line);
        numberAndOptions(
                field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED).setTypeName(name));
        tokens.expect(";");
        DescriptorProto.Builder entry = DescriptorProto.newBuilder().setName(name);
        entry.getOptionsBuilder().setMapEntry(true);
        setType(entry.addFieldBuilder(), keyType).setName("key").setNumber(Maps.KEY);
        setType(entry.addFieldBuilder(), valueType).setName("value").setNumber(Maps.VALUE);
        entry.getFieldBuilderList().forEach(part -> part.setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL));
        passFeatures(field, entry);
        return entry.build();
    }

    /** The features of a map are meant for its key and value, which inherit only from their message. */
    private void passFeatures(FieldDescriptorProto.Builder map, DescriptorProto.Builder entry)
            throws InvalidSchemaException {
        for (UninterpretedOption carrier : map.getOptions().getUninterpretedOptionList()) {
            if (syntax.isEdition() && Option.of(carrier).path().getFirst().equals("features")) {
                declarations.countCopy(carrier.getSerializedSize());
                entry.getFieldBuilderList()
                        .forEach(part -> part.getOptionsBuilder().addUninterpretedOption(carrier));
            }
        }
    }

    private DescriptorProto group(String scope, FieldDescriptorProto.Builder field) throws InvalidSchemaException {
        if (syntax.isEdition()) {
            throw tokens.fault("an edition has no groups. Use a message, with features.message_encoding = DELIMITED");
        }
        int line = tokens.line();
        String name = declarations.name(scope, "a group");
        if (!Character.isUpperCase(name.charAt(0))) {
            throw Tokens.faultIn(line, "the name of a group must begin with a capital letter");
        }
        field.setName(declarations.add(scope, name.toLowerCase(Locale.ROOT), line));
        numberAndOptions(field.setType(FieldDescriptorProto.Type.TYPE_GROUP).setTypeName(name));
        return groups.body(scope, name);
    }

    private void numberAndOptions(FieldDescriptorProto.Builder field) throws InvalidSchemaException {
        tokens.expect("=");
        field.setNumber(tokens.integer("the number of a field", 1, Fields.NUMBER_MAX));
        for (Option option : new OptionParser(tokens).list()) {
            boolean isDefault = option.name().equals("default");
            if (!isDefault && !option.name().equals("json_name")) {
                field.getOptionsBuilder().addUninterpretedOption(option.toCarrier());
            } else if (isDefault ? field.hasDefaultValue() : field.hasJsonName()) {
                throw option.fault("is set twice");
            } else if (isDefault) {
                field.setDefaultValue(defaultOf(field, option));
            } else {
                field.setJsonName(Scalars.bytes(option.value())
                        .orElseThrow(() -> option.fault(Scalars.misfit(option.value(), "string")))
                        .toStringUtf8());
            }
        }
    }

    /** Returns a default as a descriptor spells it. */
    private static String defaultOf(FieldDescriptorProto.Builder field, Option option) throws InvalidSchemaException {
        Value value = option.value();
        FieldDescriptor.Type type =
                field.hasType() ? FieldDescriptor.Type.valueOf(field.getType()) : FieldDescriptor.Type.ENUM;
        Optional<String> text = switch (type.getJavaType()) {
            case INT, LONG -> Scalars.integer(value, type).map(bits -> Literals.integer(type, bits));
            case FLOAT -> Scalars.real(value).map(number -> Literals.real(number.floatValue()));
            case DOUBLE -> Scalars.real(value).map(Literals::real);
            case BOOLEAN -> Scalars.bool(value).map(String::valueOf);
            case STRING -> Scalars.bytes(value).map(ByteString::toStringUtf8);
            case BYTE_STRING -> Scalars.bytes(value).map(TextFormat::escapeBytes);
            case ENUM, MESSAGE -> Scalars.name(value);
        };
        String typeName = field.hasTypeName() ? field.getTypeName() : Names.keyword(type);
        return text.orElseThrow(() -> option.fault(Scalars.misfit(value, typeName)));
    }
}
