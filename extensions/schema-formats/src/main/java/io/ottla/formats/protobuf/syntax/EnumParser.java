package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.schemas.format.InvalidSchemaException;

/** Reads enums. */
final class EnumParser {
    private final Tokens tokens;
    private final OptionParser options;
    private final Declarations declarations;

    EnumParser(Tokens tokens, Declarations declarations) {
        this.tokens = tokens;
        this.declarations = declarations;
        options = new OptionParser(tokens);
    }

    /** Reads what follows the word {@code enum}. */
    EnumDescriptorProto enumeration(String scope) throws InvalidSchemaException {
        EnumDescriptorProto.Builder type =
                EnumDescriptorProto.newBuilder().setName(declarations.name(scope, "an enum"));
        String name = Names.join(scope, type.getName());
        tokens.block(() -> {
            if (tokens.accept("option")) {
                type.getOptionsBuilder().addUninterpretedOption(options.statement());
            } else if (tokens.accept("reserved")) {
                for (Range range :
                        Range.readReserved(tokens, Integer.MIN_VALUE, Integer.MAX_VALUE, type::addReservedName)) {
                    type.addReservedRangeBuilder().setStart(range.first()).setEnd(range.last());
                }
            } else {
                type.addValue(value(name));
            }
        });
        return type.build();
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
