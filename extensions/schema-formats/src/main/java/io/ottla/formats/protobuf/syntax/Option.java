package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.List;

/**
 * An option as it is written, or a field in an option's value. In a descriptor, it travels as an {@code
 * UninterpretedOption} that has its text and its line.
 *
 * @param path the names of fields. An extension's name keeps its parentheses or brackets
 */
public record Option(List<String> path, Value value, int line) {

    public static Option of(UninterpretedOption carrier) throws InvalidSchemaException {
        Tokens tokens = new Tokens(carrier.getAggregateValue(), new Budget(Footprint.unlimited()));
        Option option = new OptionParser(tokens).assignment();
        return new Option(option.path, option.value, (int) carrier.getPositiveIntValue());
    }

    public UninterpretedOption toCarrier() {
        return UninterpretedOption.newBuilder()
                .setAggregateValue(name() + " = " + value)
                .setPositiveIntValue(line)
                .build();
    }

    public String name() {
        return String.join(".", path);
    }

    public boolean isCustom() {
        return path.getFirst().startsWith("(");
    }

    public InvalidSchemaException fault(String problem) {
        return Tokens.faultIn(line, "the option " + name() + " " + problem);
    }
}
