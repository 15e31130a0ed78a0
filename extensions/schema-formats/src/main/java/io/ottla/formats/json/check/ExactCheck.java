package io.ottla.formats.json.check;

import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.formats.json.text.Printing;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A rule that is checked without networknt. That library rounds large numbers, writes 1e999999999 out in full, tells
 * a nested 1 from 1.0, and has no bound on the work of a pattern.
 *
 * @param passes gets the value, and a meter for its steps
 * @param complaint follows the name of the value in a message
 */
record ExactCheck(BiPredicate<JsonNode, LongConsumer> passes, String complaint) {
    private static final int CHARACTERS_A_STEP = 16;
    private static final int VALUES_SHOWN = 10;

    static ExactCheck never() {
        return new ExactCheck((value, meter) -> false, "is not allowed by the schema");
    }

    static ExactCheck of(Rule.Values values) {
        Set<String> texts = values.byText().keySet();
        String shown = texts.stream().limit(VALUES_SHOWN).map(Printing::excerpt).collect(Collectors.joining(", "));
        return new ExactCheck(
                (value, meter) -> texts.contains(textOf(value, meter)),
                "must be " + (texts.size() == 1 ? "" : "one of ") + shown
                        + (texts.size() > VALUES_SHOWN ? ", ..." : ""));
    }

    static ExactCheck of(Rule.Bound bound) {
        return new ExactCheck(
                (value, meter) -> !value.isNumber() || bound.allows(value.decimalValue()),
                "is past the " + bound.keyword() + " of " + Printing.excerpt(bound.limit()));
    }

    static ExactCheck of(Rule.MultipleOf multiple) {
        return new ExactCheck(
                (value, meter) -> {
                    meter.accept(multiple.weight());
                    return !value.isNumber() || multiple.allows(value.decimalValue());
                },
                "must be a multiple of " + Printing.excerpt(multiple.divisor()));
    }

    static ExactCheck of(Regex regex) {
        return new ExactCheck(
                (value, meter) -> !value.isString() || regex.finds(value.stringValue(), meter),
                "does not match the pattern " + Printing.quoted(regex.source()));
    }

    static ExactCheck uniqueItems() {
        return new ExactCheck(
                (value, meter) -> {
                    Set<String> seen = new HashSet<>();
                    return !value.isArray() || value.valueStream().allMatch(item -> seen.add(textOf(item, meter)));
                },
                "has the same item twice");
    }

    private static String textOf(JsonNode value, LongConsumer meter) {
        String text = Printing.canonical(value);
        meter.accept(1 + text.length() / CHARACTERS_A_STEP);
        return text;
    }
}
