package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads messages and extensions. Maps and groups add their messages where they stand, as they do in protoc. */
final class MessageParser {
    private final Tokens tokens;
    private final OptionParser options;
    private final Declarations declarations;
    private final Syntax syntax;
    private final FieldParser fields;

    MessageParser(Tokens tokens, Declarations declarations, Syntax syntax) {
        this.syntax = syntax;
        this.tokens = tokens;
        this.declarations = declarations;
        options = new OptionParser(tokens);
        fields = new FieldParser(tokens, declarations, syntax, this);
    }

    /** Reads a message or an enum, if one is next. */
    boolean acceptType(String scope, Consumer<DescriptorProto> messages, Consumer<EnumDescriptorProto> enums)
            throws InvalidSchemaException {
        Optional<SymbolVisibility> visibility = visibility();
        if (tokens.accept("message")) {
            DescriptorProto message = body(scope, declarations.name(scope, "a message"));
            messages.accept(visibility
                    .map(given -> message.toBuilder().setVisibility(given).build())
                    .orElse(message));
        } else if (tokens.accept("enum")) {
            EnumDescriptorProto.Builder type = new EnumParser(tokens, declarations, syntax).enumeration(scope);
            visibility.ifPresent(type::setVisibility);
            enums.accept(type.build());
        } else if (visibility.isPresent()) {
            throw tokens.unexpected("message or enum");
        } else {
            return false;
        }
        return true;
    }

    private Optional<SymbolVisibility> visibility() throws InvalidSchemaException {
        if (!syntax.has(Edition.EDITION_2024)) {
            return Optional.empty();
        }
        if (tokens.accept("export")) {
            return Optional.of(SymbolVisibility.VISIBILITY_EXPORT);
        }
        return tokens.accept("local") ? Optional.of(SymbolVisibility.VISIBILITY_LOCAL) : Optional.empty();
    }

    DescriptorProto body(String scope, String name) throws InvalidSchemaException {
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        String inner = Names.join(scope, name);
        tokens.block(() -> statement(inner, message));
        addOneofsOfOptionalFields(message);
        return message.build();
    }

    private void statement(String scope, DescriptorProto.Builder message) throws InvalidSchemaException {
        if (acceptType(scope, message::addNestedType, message::addEnumType)) {
            return;
        }
        if (tokens.accept("oneof")) {
            oneof(scope, message);
        } else if (tokens.accept("extend")) {
            extend(scope, message::addExtension, message::addNestedType);
        } else if (tokens.accept("extensions")) {
            extensionRanges(message);
        } else if (tokens.accept("option")) {
            message.getOptionsBuilder().addUninterpretedOption(options.statement());
        } else if (tokens.accept("reserved")) {
            for (Range range : Range.readReserved(tokens, syntax, 1, Fields.NUMBER_MAX, message::addReservedName)) {
                message.addReservedRangeBuilder().setStart(range.first()).setEnd(range.last() + 1);
            }
        } else {
            message.addField(fields.field(scope, FieldParser.Place.MESSAGE, message::addNestedType));
        }
    }

    private void oneof(String scope, DescriptorProto.Builder message) throws InvalidSchemaException {
        int line = tokens.line();
        int index = message.getOneofDeclCount();
        int fieldsBefore = message.getFieldCount();
        OneofDescriptorProto.Builder oneof = message.addOneofDeclBuilder().setName(declarations.name(scope, "a oneof"));
        tokens.block(() -> {
            if (tokens.accept("option")) {
                oneof.getOptionsBuilder().addUninterpretedOption(options.statement());
            } else {
                message.addField(fields.field(scope, FieldParser.Place.ONEOF, message::addNestedType)
                        .setOneofIndex(index));
            }
        });
        if (message.getFieldCount() == fieldsBefore) {
            throw Tokens.faultIn(line, "the oneof " + oneof.getName() + " needs a field");
        }
    }

    /** Reads what follows the word {@code extend}. */
    void extend(String scope, Consumer<FieldDescriptorProto> extensions, Consumer<DescriptorProto> groups)
            throws InvalidSchemaException {
        String extendee = tokens.reference("a type");
        tokens.block(() -> extensions.accept(fields.field(scope, FieldParser.Place.EXTEND, groups)
                .setExtendee(extendee)
                .build()));
    }

    private void extensionRanges(DescriptorProto.Builder message) throws InvalidSchemaException {
        List<Range> ranges = new ArrayList<>();
        do {
            ranges.add(Range.read(tokens, 1, Fields.NUMBER_MAX));
        } while (tokens.accept(","));
        List<UninterpretedOption> shared =
                options.list().stream().map(Option::toCarrier).toList();
        int length =
                shared.stream().mapToInt(UninterpretedOption::getSerializedSize).sum();
        for (Range range : ranges) {
            declarations.countCopy(length);
            DescriptorProto.ExtensionRange.Builder added =
                    message.addExtensionRangeBuilder().setStart(range.first()).setEnd(range.last() + 1);
            shared.forEach(option -> added.getOptionsBuilder().addUninterpretedOption(option));
        }
        tokens.expect(";");
    }

    /** Puts each optional field of proto3 into a oneof of its own, after the written ones and with protoc's name. */
    private static void addOneofsOfOptionalFields(DescriptorProto.Builder message) {
        Set<String> taken = new HashSet<>();
        message.getFieldList().forEach(field -> taken.add(field.getName()));
        message.getOneofDeclList().forEach(oneof -> taken.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
                while (!taken.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }
}
