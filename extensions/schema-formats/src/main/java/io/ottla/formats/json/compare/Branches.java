package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Proves the reader's rules that combine subschemas. */
final class Branches {
    private final Comparison comparison;
    private final Inclusion inclusion;
    private final Cases cases;

    Branches(Comparison comparison, Inclusion inclusion) {
        this.comparison = comparison;
        this.inclusion = inclusion;
        cases = comparison.cases;
    }

    List<Incompatibility> ofAll(Case writer, Rule.AllOf all) {
        Problems problems = new Problems();
        for (int i = 0; i < all.parts().size() && !problems.isFull(); i++) {
            problems.add(inclusion.of(writer, all.parts().get(i)));
        }
        return problems.list();
    }

    List<Incompatibility> ofNot(Case writer, Rule.Not not) {
        return excludes(writer, not.refused()) ? Problems.NONE : comparison.wording.undecided("not");
    }

    List<Incompatibility> ofConditional(Case writer, Rule.Conditional rule) {
        List<Incompatibility> found = inclusion.of(cases.passing(writer, rule.test()), rule.then());
        if (!found.isEmpty()) {
            String trigger = rule.trigger()
                    .map(name -> Printing.quoted(name) + " is present")
                    .orElse("'if' holds");
            return Wording.where(trigger, found);
        }
        return Wording.where("'if' fails", inclusion.of(cases.failing(writer, rule.test()), rule.otherwise()));
    }

    /** One branch must accept the whole case. In {@code oneOf}, the others must refuse all of it. */
    List<Incompatibility> ofUnion(Case writer, Rule.Union union) {
        List<Node> candidates = comparison.sameness.branchesOf(union).stream()
                .filter(branch -> !isIn(writer.facts.failed(), branch)
                        && writer.mayBe(cases.of(List.of(branch)).kinds()))
                .toList();
        if (!union.isExclusive() && candidates.stream().anyMatch(branch -> isIn(writer.facts.passed(), branch))) {
            return Problems.NONE;
        }
        List<Node> overlapping = new ArrayList<>();
        List<Node> apart = new ArrayList<>();
        for (Node branch : candidates) {
            (candidates.size() > 1 && excludes(cases.widened(writer), branch) ? apart : overlapping).add(branch);
        }
        // A branch that is apart can still do, by the default of a required property.
        for (Node branch : Stream.concat(overlapping.stream(), apart.stream()).toList()) {
            if (inclusion.of(writer, branch).isEmpty()) {
                overlapping.remove(branch);
                return union.isExclusive() ? ofRivals(writer, overlapping, union) : Problems.NONE;
            }
        }
        // The branch with the fewest problems is probably the one that has been changed.
        return overlapping.stream()
                .map(branch -> inclusion.of(writer, branch))
                .filter(found -> !found.isEmpty())
                .min(Comparator.comparingInt(List::size))
                .orElseGet(() -> comparison.wording.noBranch(union, writer));
    }

    private List<Incompatibility> ofRivals(Case writer, List<Node> rivals, Rule.Union union) {
        for (Node rival : rivals) {
            if (!excludes(writer, rival)) {
                return comparison.wording.overlap(union.branches().indexOf(rival) + 1);
            }
        }
        return Problems.NONE;
    }

    private boolean excludes(Case writer, Node node) {
        return comparison.exact.isEmpty(cases.passing(writer, node));
    }

    private boolean isIn(Set<Node> representatives, Node node) {
        return representatives.contains(comparison.sameness.representative(node));
    }
}
