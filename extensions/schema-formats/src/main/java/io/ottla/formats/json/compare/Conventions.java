package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.registry.format.Incompatibility;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The verdicts in which Confluent's registry departs from the meaning of the schemas. Pipelines that have moved from
 * there count on them. One lets a change pass, and the others refuse a change of form that no record would notice.
 */
enum Conventions {
    NONE,
    CONFLUENT;

    /** Tells if a required property may be missing, since the reader has a default for it. */
    boolean fillsIn(Rule.Required reader, String name) {
        return this == CONFLUENT
                && reader.declared().getOrDefault(name, Node.ANY).hasDefault();
    }

    /** Returns the objection to a reader that accepts all values of the writer. */
    List<Incompatibility> objections(Case writer, Node readerNode, Comparison comparison) {
        if (this == NONE) {
            return Problems.NONE;
        }
        Case reader = comparison.cases.of(List.of(readerNode));
        comparison.effort.spend(writer.rules.size() + reader.rules.size());
        Wording wording = comparison.wording;
        if (has(reader, Rule.Not.class) && !has(writer, Rule.Not.class)) {
            return wording.otherForm("'not'", "none");
        }
        if (hasIf(writer) && !has(reader, Rule.Choice.class)) {
            return wording.otherForm("no 'if'", "one");
        }
        if (keywords(reader).equals(Set.of("oneOf")) && keywords(writer).equals(Set.of("anyOf"))) {
            return wording.otherForm("'oneOf'", "'anyOf'");
        }
        if (hasTuple(reader) && has(writer, Rule.Items.class) && !hasTuple(writer)) {
            return wording.otherForm("a schema for each position", "one for all items");
        }
        Set<Kind> offered = kindsOfBranches(writer, comparison);
        if (has(reader, Rule.Union.class)
                && !writer.mayBe(offered)
                && !kindsOfBranches(reader, comparison).containsAll(offered)) {
            // The writer's types contradict each other, so it has no values. Its branches count all the same.
            return wording.otherForm("fewer alternatives", "more");
        }
        return Problems.NONE;
    }

    private static boolean has(Case side, Class<? extends Rule> type) {
        return !side.rules(type).isEmpty();
    }

    private static boolean hasIf(Case side) {
        return side.rules(Rule.Conditional.class).stream()
                .anyMatch(rule -> rule.trigger().isEmpty());
    }

    private static boolean hasTuple(Case side) {
        return side.rules(Rule.Items.class).stream()
                .anyMatch(rule -> !rule.first().isEmpty());
    }

    private static Set<String> keywords(Case side) {
        return side.rules(Rule.Union.class).stream().map(Rule.Union::keyword).collect(Collectors.toSet());
    }

    private static Set<Kind> kindsOfBranches(Case side, Comparison comparison) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        side.rules(Rule.Union.class).stream()
                .flatMap(union -> union.branches().stream())
                .forEach(branch ->
                        kinds.addAll(comparison.cases.of(List.of(branch)).kinds()));
        return kinds;
    }
}
