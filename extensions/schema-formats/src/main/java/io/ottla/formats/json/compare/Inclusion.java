package io.ottla.formats.json.compare;

import io.ottla.formats.json.compare.Proofs.Goal;
import io.ottla.formats.json.compare.Proofs.Question;
import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Incompatibility;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Proves that a reader accepts each value of a case. The methods return the problems, so an empty list is a proof. */
final class Inclusion {
    private static final int VALUES_SHOWN = 5;
    private static final int RULES_A_STEP = 8;

    private final Comparison comparison;
    private final Conventions conventions;
    private final Cases cases;
    private final Wording wording;
    private final ObjectRules objects;
    private final ArrayRules arrays;
    private final Branches branches;
    private final IdentityHashMap<Rule, Node> nodesOfOneRule = new IdentityHashMap<>();

    Inclusion(Comparison comparison, Conventions conventions) {
        this.comparison = comparison;
        this.conventions = conventions;
        cases = comparison.cases;
        wording = comparison.wording;
        objects = new ObjectRules(comparison, this);
        arrays = new ArrayRules(comparison, this);
        branches = new Branches(comparison, this);
    }

    /** Compares a record, a property or an item that passes all of {@code writers}. */
    List<Incompatibility> ofPart(List<Node> writers, Node reader) {
        Case writer = cases.of(writers);
        if (isEvident(writer, reader)) {
            return Problems.NONE;
        }
        return comparison.proofs.byInduction(new Goal(Question.PART, writer, reader.resolved(), conventions), () -> {
            List<Incompatibility> found = of(writer, reader);
            return found.isEmpty() ? conventions.objections(writer, reader, comparison) : found;
        });
    }

    List<Incompatibility> of(Case writer, Node given) {
        Node reader = given.resolved();
        if (isEvident(writer, reader)) {
            return Problems.NONE;
        }
        return comparison.proofs.once(new Goal(Question.CASE, writer, reader, conventions), () -> {
            Optional<List<JsonNode>> values = cases.valuesOf(writer);
            return values.isPresent() ? ofValues(values.get(), reader) : ofRules(writer, reader);
        });
    }

    /** Tells if the case is known to have no value. */
    boolean isEmpty(Case writer) {
        return of(writer, Node.NEVER).isEmpty();
    }

    private boolean isEvident(Case writer, Node reader) {
        comparison.effort.spend(1);
        return writer.kinds().isEmpty()
                || reader.isAny()
                || writer.facts.passed().contains(comparison.sameness.representative(reader));
    }

    private List<Incompatibility> ofValues(List<JsonNode> values, Node reader) {
        List<String> refused = values.stream()
                .filter(value -> !comparison.accepts(reader, value))
                .limit(VALUES_SHOWN)
                .map(Printing::compact)
                .toList();
        refused.forEach(text -> comparison.effort.spend(text.length() / 16));
        return refused.isEmpty() ? Problems.NONE : wording.refusedValues(refused);
    }

    private List<Incompatibility> ofRules(Case writer, Node reader) {
        Problems problems = new Problems();
        for (Rule rule : reader.rules()) {
            List<Incompatibility> found = ofRule(writer, reader, rule);
            if (rule instanceof Rule.Types && !found.isEmpty()) {
                // The other problems of a value with the wrong type would only distract.
                return found;
            }
            problems.add(found);
        }
        return problems.list();
    }

    private List<Incompatibility> ofRule(Case writer, Node reader, Rule rule) {
        comparison.effort.spend(1 + writer.rules.size() / RULES_A_STEP);
        if (!writer.mayBe(rule.subjects()) || writer.rules.containsKey(comparison.sameness.numberOf(rule))) {
            return Problems.NONE;
        }
        if (rule instanceof Rule.Union && cases.splitsByUnion(writer)) {
            return ofEach(cases.split(writer), rule);
        }
        if (rule instanceof Rule.Union && Kind.typeNames(writer.kinds()).size() > 1) {
            return ofEach(cases.byType(writer), rule);
        }
        List<Incompatibility> found = withoutSplit(writer, reader, rule);
        // These two consist of other rules, for which the case has been split already.
        if (found.isEmpty() || rule instanceof Rule.AllOf || rule instanceof Rule.Unevaluated) {
            return found;
        }
        if (comparison.exact.contradictsItself(writer)) {
            return Problems.NONE;
        }
        List<Case> parts = cases.split(writer);
        return parts.isEmpty() ? found : ofEach(parts, rule);
    }

    private List<Incompatibility> ofEach(List<Case> writers, Rule rule) {
        for (Case writer : writers) {
            List<Incompatibility> found = of(writer, nodesOfOneRule.computeIfAbsent(rule, Node::of));
            if (!found.isEmpty()) {
                return found;
            }
        }
        return Problems.NONE;
    }

    private List<Incompatibility> withoutSplit(Case writer, Node reader, Rule rule) {
        return switch (rule) {
            case Rule.Types types ->
                types.kinds().containsAll(writer.kinds())
                        ? Problems.NONE
                        : wording.types(writer.kinds(), types.kinds());
            case Rule.Values values -> wording.onlyListedValues();
            case Rule.Bound bound ->
                Ranges.keeps(writer, bound) ? Problems.NONE : wording.bound(bound, Ranges.tightest(writer, bound));
            case Rule.MultipleOf multiple ->
                Ranges.keeps(writer, multiple, comparison.effort) ? Problems.NONE : wording.multiple(multiple);
            case Rule.Matches matches ->
                matches.regex().matchesAll() ? Problems.NONE : wording.pattern(matches.regex(), writer);
            case Rule.UniqueItems unique -> arrays.ofUniqueItems(writer);
            case Rule.Items items -> arrays.ofItems(writer, items);
            case Rule.Contains contains -> arrays.ofContains(writer, contains);
            case Rule.Properties properties -> objects.ofProperties(writer, properties);
            case Rule.Required required -> objects.ofRequired(writer, required, conventions);
            case Rule.PropertyNames names -> objects.ofNames(writer, names);
            case Rule.Unevaluated unevaluated -> ofUnevaluated(writer, reader, unevaluated);
            case Rule.AllOf all -> branches.ofAll(writer, all);
            case Rule.Not not -> branches.ofNot(writer, not);
            case Rule.Union union -> branches.ofUnion(writer, union);
            case Rule.Conditional conditional -> branches.ofConditional(writer, conditional);
        };
    }

    private List<Incompatibility> ofUnevaluated(Case writer, Node reader, Rule.Unevaluated rule) {
        Function<Optional<Rule>, List<Incompatibility>> problemsOf =
                plain -> plain.map(one -> ofRule(writer, reader, one)).orElse(Problems.NONE);
        if (problemsOf.apply(comparison.leftovers.strictest(reader, rule)).isEmpty()) {
            return Problems.NONE;
        }
        List<Incompatibility> certain = problemsOf.apply(comparison.leftovers.loosest(reader, rule));
        return certain.isEmpty() ? wording.undecided(rule.keyword()) : certain;
    }

    private boolean contradictsItself(Case writer) {
        Goal goal = new Goal(Question.CONTRADICTION, writer, Node.NEVER, conventions);
        Proofs.Proof proof =
                () -> hasNoKindLeft(writer) || passesFailedNode(writer) ? Problems.NONE : wording.nothing();
        return comparison.proofs.once(goal, proof).isEmpty();
    }

    private boolean hasNoKindLeft(Case writer) {
        for (Kind kind : writer.kinds()) {
            boolean isImpossible = Ranges.isEmpty(writer, kind)
                    || (kind == Kind.OBJECT && objects.requiresTheImpossible(writer))
                    || (kind == Kind.ARRAY && arrays.requiresTheImpossible(writer));
            if (!isImpossible) {
                return false;
            }
        }
        return true;
    }

    private boolean passesFailedNode(Case writer) {
        for (Node failed : writer.facts.failed()) {
            if (of(cases.widened(writer), failed).isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
