package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Numbers that are reserved, or left to extensions. Both ends are included. */
public record Range(int first, int last) {

    /** The numbers of the fields of a message, whose descriptor excludes the end. */
    public static Range until(int first, int end) {
        return new Range(first, end - 1);
    }

    public static List<Range> reservedIn(DescriptorProto message) {
        return message.getReservedRangeList().stream()
                .map(range -> until(range.getStart(), range.getEnd()))
                .toList();
    }

    public static List<Range> reservedIn(EnumDescriptorProto enumeration) {
        return enumeration.getReservedRangeList().stream()
                .map(range -> new Range(range.getStart(), range.getEnd()))
                .toList();
    }

    /** Returns the same numbers as few ranges, in order. */
    public static List<Range> merged(List<Range> ranges) {
        List<Range> merged = new ArrayList<>();
        for (Range range :
                ranges.stream().sorted(Comparator.comparingInt(Range::first)).toList()) {
            if (!merged.isEmpty() && range.first <= merged.getLast().last + 1L) {
                Range before = merged.removeLast();
                merged.add(new Range(before.first, Math.max(before.last, range.last)));
            } else {
                merged.add(range);
            }
        }
        return merged;
    }

    /** Reads one range. An end beyond {@code max} means the same as the word {@code max}. */
    static Range read(Tokens tokens, int min, int max) throws InvalidSchemaException {
        tokens.countDetail();
        int first = tokens.integer("the start of a range", min, max);
        int last = first;
        if (tokens.accept("to")) {
            last = tokens.accept("max") ? max : tokens.integer("the end of a range", first, Integer.MAX_VALUE);
        }
        return new Range(first, Math.min(last, max));
    }

    /** Reads what follows the word {@code reserved}: ranges, and names, which go to {@code names}. */
    static List<Range> readReserved(Tokens tokens, Syntax syntax, int min, int max, Consumer<String> names)
            throws InvalidSchemaException {
        List<Range> ranges = new ArrayList<>();
        do {
            if (tokens.isAt(Lexer.Kind.STRING) || tokens.isAt(Lexer.Kind.WORD)) {
                tokens.countDetail();
                names.accept(
                        syntax.isEdition()
                                ? tokens.word("a number or a name without quotes")
                                : tokens.string("a number or a name in quotes").toStringUtf8());
            } else {
                ranges.add(read(tokens, min, max));
            }
        } while (tokens.accept(","));
        tokens.expect(";");
        return ranges;
    }

    /** @param max the number that is written as {@code max} */
    public String text(int max) {
        return first == last ? Integer.toString(first) : first + " to " + (last == max ? "max" : last);
    }
}
