package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;

/** Makes cases, and splits them. */
final class Cases {
    /** A case that is one of more than this many is not split again. So independent choices do not multiply for long. */
    private static final int WAYS_MAX = 1_000;

    /** The steps also bound the memory, since each case is kept. */
    private static final int STEPS_OF_CASE = 10;

    private static final List<JsonNode> LITERALS = List.of(NullNode.instance, BooleanNode.TRUE, BooleanNode.FALSE);
    private static final Set<Kind> LITERAL_KINDS = Set.of(Kind.NULL, Kind.BOOLEAN);

    private final Comparison comparison;
    private final Case unknown = new Case(new Case.Facts(Set.of(), Set.of(), Set.of(), Kind.ALL, true), Map.of(), 1);
    private final Map<Case.Facts, Case> made = new HashMap<>();
    private final Map<List<Node>, Case> ofNodes = new HashMap<>();
    private final Map<Case, Case> widened = new HashMap<>();
    private final Map<Case, List<Case>> splits = new HashMap<>();
    private final Map<Case, Optional<List<JsonNode>>> values = new HashMap<>();

    Cases(Comparison comparison) {
        this.comparison = comparison;
    }

    /** The case of a value that passes all these nodes. */
    Case of(List<Node> nodes) {
        comparison.effort.spend(nodes.size());
        return ofNodes.computeIfAbsent(nodes, unused -> {
            Builder builder = new Builder(unknown);
            nodes.forEach(builder::pass);
            return builder.build();
        });
    }

    Case passing(Case base, Node node) {
        return new Builder(base).pass(node).build();
    }

    Case failing(Case base, Node node) {
        return new Builder(base).fail(node).build();
    }

    /** Returns a case for quick side proofs. It forgets which nodes refuse the value, and is never split. */
    Case widened(Case base) {
        return widened.computeIfAbsent(base, unused -> new Builder(base).widen().build());
    }

    /** Returns all values of a case, if they can be listed. */
    Optional<List<JsonNode>> valuesOf(Case one) {
        return values.computeIfAbsent(
                one,
                unused -> (LITERAL_KINDS.containsAll(one.kinds()) ? Optional.of(LITERALS) : one.listedValues())
                        .map(listed ->
                                listed.stream().filter(value -> has(one, value)).toList()));
    }

    private boolean has(Case one, JsonNode value) {
        return one.facts.passed().stream().allMatch(node -> comparison.accepts(node, value))
                && one.facts.failed().stream().noneMatch(node -> comparison.accepts(node, value))
                && one.kinds().contains(Kind.of(value));
    }

    /** Returns cases that together cover this one, by the choice that promises most; none if no choice is left. */
    List<Case> split(Case base) {
        return splits.computeIfAbsent(
                base,
                unused -> nextChoice(base).map(choice -> split(base, choice)).orElse(List.of()));
    }

    boolean splitsByUnion(Case base) {
        return base.ways <= WAYS_MAX && openChoices(base).anyMatch(Rule.Union.class::isInstance);
    }

    /** Returns one case for each type. */
    List<Case> byType(Case base) {
        return Kind.typeNames(base.kinds()).stream()
                .map(type -> new Builder(base).keep(Kind.named(type)).build())
                .toList();
    }

    private Stream<Rule.Choice> openChoices(Case base) {
        return base.rules(Rule.Choice.class).stream()
                .filter(choice -> base.facts.maySplit())
                .filter(choice -> !base.facts.decided().contains(comparison.sameness.numberOf(choice)));
    }

    private Optional<Rule.Choice> nextChoice(Case base) {
        return openChoices(base)
                .filter(choice -> base.ways <= WAYS_MAX || isForced(base, choice))
                .min(Comparator.comparing((Rule.Choice choice) -> !isForced(base, choice))
                        .thenComparing(choice -> choice instanceof Rule.Conditional));
    }

    /** Tells if the outcome of a condition is known already. */
    private boolean isForced(Case base, Rule.Choice choice) {
        if (choice instanceof Rule.Conditional conditional) {
            Node test = comparison.sameness.representative(conditional.test());
            return base.facts.passed().contains(test) || base.facts.failed().contains(test);
        }
        return false;
    }

    private List<Case> split(Case base, Rule.Choice choice) {
        return switch (choice) {
            case Rule.Conditional conditional ->
                List.of(
                        new Builder(base)
                                .decide(choice, 2)
                                .pass(conditional.test())
                                .pass(conditional.then())
                                .build(),
                        new Builder(base)
                                .decide(choice, 2)
                                .fail(conditional.test())
                                .pass(conditional.otherwise())
                                .build());
            case Rule.Union union -> {
                List<Node> branches = comparison.sameness.branchesOf(union);
                yield IntStream.range(0, branches.size())
                        .mapToObj(index -> branch(base, union, branches, index))
                        .toList();
            }
        };
    }

    private Case branch(Case base, Rule.Union union, List<Node> branches, int index) {
        Builder builder = new Builder(base).decide(union, branches.size()).pass(branches.get(index));
        // Listed values are checked against the whole union anyway.
        if (union.isExclusive()
                && of(List.of(branches.get(index))).listedValues().isEmpty()) {
            IntStream.range(0, branches.size()).filter(i -> i != index).forEach(i -> builder.fail(branches.get(i)));
        }
        return builder.build();
    }

    private final class Builder {
        private final Set<Node> passed;
        private final Set<Node> failed;
        private final Set<Integer> decided;
        private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        private final Map<Integer, Rule> rules;
        private long ways;
        private boolean maySplit;

        Builder(Case base) {
            passed = new LinkedHashSet<>(base.facts.passed());
            failed = new LinkedHashSet<>(base.facts.failed());
            decided = new HashSet<>(base.facts.decided());
            kinds.addAll(base.kinds());
            rules = new LinkedHashMap<>(base.rules);
            ways = base.ways;
            maySplit = base.facts.maySplit();
        }

        Builder pass(Node given) {
            Node node = comparison.sameness.representative(given);
            if (passed.add(node)) {
                node.rules().forEach(rule -> learn(node, rule));
            }
            return this;
        }

        private void learn(Node node, Rule rule) {
            if (rule instanceof Rule.Unevaluated unevaluated) {
                comparison.leftovers.loosest(node, unevaluated).ifPresent(plain -> learn(node, plain));
                return;
            }
            rules.putIfAbsent(comparison.sameness.numberOf(rule), rule);
            if (rule instanceof Rule.AllOf all) {
                comparison.effort.spend(all.parts().size());
                all.parts().forEach(this::pass);
            } else if (rule instanceof Rule.Not not) {
                fail(not.refused());
            } else if (rule instanceof Rule.Types types) {
                keep(types.kinds());
            } else if (rule instanceof Rule.MultipleOf multiple
                    && multiple.divisor().scale() <= 0) {
                kinds.remove(Kind.FRACTION);
            }
        }

        Builder fail(Node given) {
            Node node = comparison.sameness.representative(given);
            failed.add(node);
            if (node.rules().size() == 1 && node.rules().getFirst() instanceof Rule.Types types) {
                kinds.removeAll(types.kinds());
            }
            return this;
        }

        Builder keep(Set<Kind> allowed) {
            kinds.retainAll(allowed);
            return this;
        }

        Builder decide(Rule.Choice choice, int parts) {
            decided.add(comparison.sameness.numberOf(choice));
            ways = Math.min(ways * parts, Integer.MAX_VALUE);
            return this;
        }

        Builder widen() {
            maySplit = false;
            failed.clear();
            return this;
        }

        Case build() {
            comparison.effort.spend(
                    STEPS_OF_CASE + 2L * (passed.size() + failed.size() + decided.size() + rules.size()));
            if (!Collections.disjoint(passed, failed)) {
                kinds.clear();
            }
            return made.computeIfAbsent(
                    new Case.Facts(passed, failed, decided, kinds, maySplit), facts -> new Case(facts, rules, ways));
        }
    }
}
