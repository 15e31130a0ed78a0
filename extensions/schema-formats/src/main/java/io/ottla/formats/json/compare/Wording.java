package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Incompatibility;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the problems. Only the new schema can still change, so a remedy depends on whether it reads or writes. */
final class Wording {
    private static final String NEW = "the new schema";
    private static final String EARLIER = "the earlier schema";
    private static final String CLOSED = "\"additionalProperties\": false";
    private static final int TAG_CANDIDATES_MAX = 50;

    private final boolean newReads;
    private final String reader;
    private final String writer;

    Wording(Direction direction) {
        newReads = direction == Direction.BACKWARD;
        reader = newReads ? NEW : EARLIER;
        writer = newReads ? EARLIER : NEW;
    }

    /** Adds the condition under which the problems occur. The innermost one is enough. */
    static List<Incompatibility> where(String condition, List<Incompatibility> problems) {
        return problems.stream()
                .map(one -> one.problem().startsWith("where ")
                        ? one
                        : new Incompatibility(one.place(), "where " + condition + ", " + one.problem(), one.remedy()))
                .toList();
    }

    List<Incompatibility> openObject() {
        return one(
                reader + " describes this property, but " + writer + " does not and leaves its object open. An open"
                        + " object may have any other property with any value, so its records may have this one with a"
                        + " value that " + reader + " refuses, even though it is optional",
                "Add it without a type, or register this version under the level NONE or FORWARD. Objects with "
                        + CLOSED + " can gain optional properties in later versions.",
                "Keep the property, or close the object with " + CLOSED + ".");
    }

    List<Incompatibility> lacksProperty() {
        return one(
                writer + " allows this property, but " + reader + " forbids it, as a closed object (" + CLOSED
                        + ") does with each that it does not list",
                "Keep the property as an optional one, or open the object.",
                "Leave the property out, or register this version under the level NONE or BACKWARD.");
    }

    List<Incompatibility> closedObject() {
        return one(
                writer + " allows other properties than the listed ones, but " + reader + " closes the object",
                "Keep the object open.",
                "Keep " + CLOSED + ".");
    }

    List<Incompatibility> required() {
        return one(
                reader + " requires this property, but " + writer + " does not",
                "Make it optional, or give it a default.",
                "Keep it in 'required'.");
    }

    List<Incompatibility> nothing() {
        return one(
                writer + " allows a value here, but " + reader + " allows none",
                "Allow the earlier values again.",
                "Allow no value here.");
    }

    List<Incompatibility> types(Set<Kind> written, Set<Kind> read) {
        if (read.isEmpty()) {
            return nothing();
        }
        Set<Kind> both = EnumSet.copyOf(written);
        both.addAll(read);
        return one(
                writer + " allows " + names(written) + ", but " + reader + " only " + names(read),
                "Allow " + names(both) + ".",
                "Allow only " + names(read) + ".");
    }

    List<Incompatibility> refusedValues(List<String> values) {
        String list = values.stream().map(Printing::excerpt).collect(Collectors.joining(", "));
        return one(
                writer + " allows " + list + ", which " + reader + " refuses",
                "Keep allowing " + list + ".",
                "Leave out " + list + ".");
    }

    List<Incompatibility> onlyListedValues() {
        return one(
                reader + " allows only the values in its 'enum' or 'const', but " + writer + " has no such list",
                "Remove the list.",
                "Keep the list.");
    }

    List<Incompatibility> bound(Rule.Bound read, Optional<Rule.Bound> written) {
        Optional<String> own = written.filter(bound ->
                        bound.measure() == Measure.VALUE || bound.limit().signum() > 0)
                .map(Wording::shown);
        return one(
                reader + " has " + shown(read) + ", but " + writer + " has " + own.orElse("no such limit"),
                own.map(limit -> "Use " + limit + ", or a wider limit.").orElse("Remove the limit."),
                "Keep " + shown(read) + ", or use a narrower limit.");
    }

    List<Incompatibility> multiple(Rule.MultipleOf read) {
        String divisor = Printing.excerpt(read.divisor());
        return one(
                reader + " allows only multiples of " + divisor + ", but " + writer + " allows other numbers",
                "Remove 'multipleOf', or use a divisor of the earlier one.",
                "Set 'multipleOf' to " + divisor + ", or to a multiple of it.");
    }

    List<Incompatibility> pattern(Regex read, Case written) {
        String pattern = Printing.quoted(read.source());
        boolean hasOther = !written.rules(Rule.Matches.class).isEmpty();
        return one(
                reader + " has the pattern " + pattern + ", but " + writer
                        + (hasOther ? " has another, and patterns are compared by their text" : " has none"),
                hasOther ? "Keep the earlier pattern, or remove it." : "Remove the pattern.",
                "Keep the pattern " + pattern + ".");
    }

    List<Incompatibility> uniqueItems() {
        return one(
                reader + " has 'uniqueItems', but " + writer + " allows the same item twice",
                "Remove 'uniqueItems'.",
                "Keep 'uniqueItems'.");
    }

    List<Incompatibility> noBranch(Rule.Union read, Case written) {
        String keyword = "'" + read.keyword() + "'";
        return one(
                writer + " allows " + names(written.kinds()) + tagOf(written) + ", which no alternative in " + keyword
                        + " of " + reader + " accepts",
                "Keep an alternative for it.",
                "Allow only the earlier alternatives.");
    }

    /** Names the constant by which a union tells this object from others. */
    private static String tagOf(Case object) {
        return object.rules(Rule.Properties.class).stream()
                .flatMap(rule -> rule.named().entrySet().stream().limit(TAG_CANDIDATES_MAX))
                .limit(TAG_CANDIDATES_MAX)
                .flatMap(property -> constantOf(property.getValue())
                        .map(constant -> " with " + Printing.quoted(property.getKey()) + " = " + constant))
                .findFirst()
                .orElse("");
    }

    private static Stream<String> constantOf(Node node) {
        return node.resolved().rules().stream()
                .flatMap(rule ->
                        rule instanceof Rule.Values values && values.byText().size() == 1
                                ? values.byText().keySet().stream().map(Printing::excerpt)
                                : Stream.empty());
    }

    List<Incompatibility> overlap(int number) {
        return one(
                "a value of " + writer + " may fit alternative " + number + " in 'oneOf' of " + reader
                        + " as well as another one, and 'oneOf' refuses a value that fits two",
                "Use 'anyOf', or let that alternative require something that the others refuse.",
                "Keep the alternatives as they were.");
    }

    List<Incompatibility> undecided(String keyword) {
        return one(
                "it cannot be shown that all values of " + writer + " pass the '" + keyword + "' of " + reader,
                "Remove '" + keyword + "', or keep it and the schemas that it depends on as they were.",
                "Keep '" + keyword + "' and the schemas that it depends on as they were.");
    }

    List<Incompatibility> otherForm(String read, String written) {
        String remedy = "Keep the earlier form, or register this version under the level NONE.";
        return one(
                reader + " has " + read + ", but " + writer + " has " + written
                        + ". As in Confluent's registry, this change of form counts as incompatible",
                remedy,
                remedy);
    }

    private List<Incompatibility> one(String problem, String remedyOfReader, String remedyOfWriter) {
        return List.of(new Incompatibility("", problem, newReads ? remedyOfReader : remedyOfWriter));
    }

    private static String names(Set<Kind> kinds) {
        return kinds.containsAll(Kind.ALL) ? "any type" : String.join(" or ", Kind.typeNames(kinds));
    }

    private static String shown(Rule.Bound bound) {
        return bound.keyword() + " " + Printing.excerpt(bound.limit());
    }
}
