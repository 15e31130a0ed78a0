package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.registry.format.Effort;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Restates {@code unevaluatedProperties} and {@code unevaluatedItems} as plain rules. Under a union or a condition, it
 * depends on the value what is evaluated. So there are two rules, and the truth lies between them.
 */
final class Leftovers {
    private record Key(Node node, Kind container, boolean countsChoices) {}

    private final Effort effort;
    private final Map<Key, Optional<Rule>> restated = new HashMap<>();

    Leftovers(Effort effort) {
        this.effort = effort;
    }

    /** Returns a rule that each value of the node keeps; empty if nothing may be left over. */
    Optional<Rule> loosest(Node node, Rule.Unevaluated rule) {
        return restated.computeIfAbsent(new Key(node, rule.container(), true), key -> restate(key, rule));
    }

    /** Returns a rule that is enough to keep the given one; empty if nothing is ever left over. */
    Optional<Rule> strictest(Node node, Rule.Unevaluated rule) {
        return restated.computeIfAbsent(new Key(node, rule.container(), false), key -> restate(key, rule));
    }

    private Optional<Rule> restate(Key key, Rule.Unevaluated rule) {
        List<Rule> evaluating = evaluatingRules(key);
        if (evaluating.stream().anyMatch(other -> takesAll(other, key))) {
            return Optional.empty();
        }
        SortedMap<String, Node> named = new TreeMap<>();
        SortedMap<Regex, Node> patterns = new TreeMap<>();
        int tupleLength = 0;
        for (Rule other : evaluating) {
            if (other instanceof Rule.Properties properties) {
                properties.named().keySet().forEach(name -> named.put(name, Node.ANY));
                properties.patterns().keySet().forEach(pattern -> patterns.put(pattern, Node.ANY));
            } else if (other instanceof Rule.Items items) {
                tupleLength = Math.max(tupleLength, items.first().size());
            }
        }
        Optional<Node> rest = Optional.of(rule.rest());
        return Optional.of(
                key.container() == Kind.OBJECT
                        ? new Rule.Properties(named, patterns, rest)
                        : new Rule.Items(Collections.nCopies(tupleLength, Node.ANY), rest));
    }

    private static boolean takesAll(Rule rule, Key key) {
        return rule instanceof Rule.Unevaluated
                || (rule instanceof Rule.Properties properties
                        && properties.others().isPresent())
                || (rule instanceof Rule.Items items && items.rest().isPresent())
                || (rule instanceof Rule.Contains && key.countsChoices());
    }

    private List<Rule> evaluatingRules(Key key) {
        List<Rule> found = new ArrayList<>();
        Set<Node> seen = new HashSet<>(Set.of(key.node()));
        Deque<Node> unseen = new ArrayDeque<>(seen);
        while (!unseen.isEmpty()) {
            Node node = unseen.remove();
            for (Rule rule : node.rules()) {
                effort.spend(rule.weight());
                if (rule instanceof Rule.AllOf || (rule instanceof Rule.Choice && key.countsChoices())) {
                    rule.children().stream().filter(seen::add).forEach(unseen::add);
                } else if (rule.subjects().equals(Set.of(key.container()))
                        && !(rule instanceof Rule.Unevaluated && node == key.node())) {
                    found.add(rule);
                }
            }
        }
        return found;
    }
}
