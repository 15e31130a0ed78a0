package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.List;

/** Reads options. The value of a message is in Protobuf's text format. */
final class OptionParser {
    private final Tokens tokens;

    OptionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Reads what follows the word {@code option}. */
    UninterpretedOption statement() throws InvalidSchemaException {
        Option option = assignment();
        tokens.expect(";");
        return option.toCarrier();
    }

    /** Reads the options in brackets, if there are any. */
    List<Option> list() throws InvalidSchemaException {
        List<Option> options = new ArrayList<>();
        if (tokens.accept("[")) {
            do {
                options.add(assignment());
            } while (tokens.accept(","));
            tokens.expect("]");
        }
        return options;
    }

    Option assignment() throws InvalidSchemaException {
        int line = tokens.line();
        List<String> path = new ArrayList<>();
        do {
            tokens.countDetail();
            if (tokens.accept("(")) {
                path.add("(" + tokens.reference("the name of an option") + ")");
                tokens.expect(")");
            } else {
                path.add(tokens.word("the name of an option"));
            }
        } while (tokens.accept("."));
        tokens.expect("=");
        tokens.descend(path.size() - 1);
        Value value = valueOrItems();
        tokens.ascend(path.size() - 1);
        return new Option(path, value, line);
    }

    private Value valueOrItems() throws InvalidSchemaException {
        if (!tokens.accept("[")) {
            return value();
        }
        List<Value> values = new ArrayList<>();
        while (!tokens.accept("]")) {
            values.add(value());
            if (!tokens.isAt("]")) {
                tokens.expect(",");
            }
        }
        return new Value.Items(values);
    }

    private Value value() throws InvalidSchemaException {
        tokens.countDetail();
        if (tokens.accept("{")) {
            return aggregate("}");
        }
        if (tokens.accept("<")) {
            return aggregate(">");
        }
        if (tokens.isAt(Lexer.Kind.STRING)) {
            return new Value.Quoted(tokens.string("a value"));
        }
        String sign = tokens.accept("-") ? "-" : "";
        return new Value.Word(sign
                + (tokens.isAt(Lexer.Kind.WORD)
                        ? tokens.dotted(tokens.word("a value"))
                        : tokens.take(Lexer.Kind.NUMBER, "a value").text()));
    }

    private Value aggregate(String end) throws InvalidSchemaException {
        tokens.descend(1);
        List<Option> fields = new ArrayList<>();
        while (!tokens.accept(end)) {
            tokens.countDetail();
            int line = tokens.line();
            String name = tokens.accept("[") ? bracketed() : tokens.word("the name of a field or '" + end + "'");
            if (!tokens.accept(":") && !tokens.isAt("{") && !tokens.isAt("<") && !tokens.isAt("[")) {
                throw tokens.unexpected("':'");
            }
            fields.add(new Option(List.of(name), valueOrItems(), line));
            if (!tokens.accept(",")) {
                tokens.accept(";");
            }
        }
        tokens.ascend(1);
        return new Value.Aggregate(fields);
    }

    /** Reads the name of an extension, or the address of the type in an Any. */
    private String bracketed() throws InvalidSchemaException {
        String name = tokens.reference("the name of an extension");
        String type = tokens.accept("/") ? "/" + tokens.reference("a type") : "";
        tokens.expect("]");
        return "[" + name + type + "]";
    }
}
