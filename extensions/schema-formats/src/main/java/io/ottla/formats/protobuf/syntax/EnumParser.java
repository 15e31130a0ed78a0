package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.InvalidSchemaException;

/** Reads enums. */
final class EnumParser {
    private final Tokens tokens;
    private final OptionParser options;
    private final Declarations declarations;
    private final Syntax syntax;

    EnumParser(Tokens tokens, Declarations declarations, Syntax syntax) {
        this.syntax = syntax;
        this.tokens = tokens;
        this.declarations = declarations;
        options = new OptionParser(tokens);
    }

    /** Reads what follows the word {@code enum}. */
    EnumDescriptorProto.Builder enumeration(String scope) throws InvalidSchemaException {
        EnumDescriptorProto.Builder type =
                EnumDescriptorProto.newBuilder().setName(declarations.name(scope, "an enum"));
        String name = Names.join(scope, type.getName());
        tokens.block(() -> {
            if (tokens.accept("option")) {
                type.getOptionsBuilder().addUninterpretedOption(options.statement());
            } else if (tokens.accept("reserved")) {
                for (Range range : Range.readReserved(
                        tokens, syntax, Integer.MIN_VALUE, Integer.MAX_VALUE, type::addReservedName)) {
                    type.addReservedRangeBuilder().setStart(range.first()).setEnd(range.last());
                }
            } else {
                type.addValue(value(name));
            }
        });
        return type;
    }

    private EnumValueDescriptorProto value(String scope) throws InvalidSchemaException {
        EnumValueDescriptorProto.Builder value =
                EnumValueDescriptorProto.newBuilder().setName(declarations.name(scope, "a value"));
        tokens.expect("=");
        value.setNumber(tokens.integer("the number of a value", Integer.MIN_VALUE, Integer.MAX_VALUE));
        for (Option option : options.list()) {
            value.getOptionsBuilder().addUninterpretedOption(option.toCarrier());
        }
        tokens.expect(";");
        return value.build();
    }
}
