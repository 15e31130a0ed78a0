package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Measure.End;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.registry.format.Incompatibility;
import java.util.List;

/** Proves the reader's rules about arrays. */
final class ArrayRules {
    private final Comparison comparison;
    private final Inclusion inclusion;

    ArrayRules(Comparison comparison, Inclusion inclusion) {
        this.comparison = comparison;
        this.inclusion = inclusion;
    }

    List<Incompatibility> ofItems(Case writer, Rule.Items reader) {
        List<Rule.Items> written = writer.rules(Rule.Items.class);
        // The index after the longest tuple stands for all later ones.
        int rest = Math.max(reader.first().size(), longestTuple(written));
        int length = Ranges.count(writer, Measure.ITEMS, End.UPPER);
        Problems problems = new Problems();
        for (int index = 0; index <= rest && index < length && !problems.isFull(); index++) {
            problems.addBelow(
                    index == rest ? "[]" : "[" + index + "]",
                    inclusion.ofPart(schemasAt(written, index), reader.at(index)));
        }
        return problems.list();
    }

    List<Incompatibility> ofUniqueItems(Case writer) {
        return Ranges.count(writer, Measure.ITEMS, End.UPPER) <= 1 ? Problems.NONE : comparison.wording.uniqueItems();
    }

    List<Incompatibility> ofContains(Case writer, Rule.Contains reader) {
        boolean hasEnough = reader.min() == 0;
        boolean hasFewEnough = Ranges.count(writer, Measure.ITEMS, End.UPPER) <= reader.max();
        for (Rule.Contains written : writer.rules(Rule.Contains.class)) {
            hasEnough |= written.min() >= reader.min() && includes(reader.item(), written.item());
            hasFewEnough |= written.max() <= reader.max() && includes(written.item(), reader.item());
        }
        return hasEnough && hasFewEnough ? Problems.NONE : comparison.wording.undecided("contains");
    }

    boolean requiresTheImpossible(Case writer) {
        List<Rule.Items> written = writer.rules(Rule.Items.class);
        int needed = Math.min(Ranges.count(writer, Measure.ITEMS, End.LOWER), longestTuple(written) + 1);
        for (int index = 0; index < needed; index++) {
            if (inclusion.ofPart(schemasAt(written, index), Node.NEVER).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private boolean includes(Node wider, Node narrower) {
        return comparison.exact.ofPart(List.of(narrower), wider).isEmpty();
    }

    private static int longestTuple(List<Rule.Items> rules) {
        return rules.stream().mapToInt(rule -> rule.first().size()).max().orElse(0);
    }

    private static List<Node> schemasAt(List<Rule.Items> rules, int index) {
        return rules.stream().map(rule -> rule.at(index)).toList();
    }
}
