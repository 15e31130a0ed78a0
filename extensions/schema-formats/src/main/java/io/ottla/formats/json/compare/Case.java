package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What is known about one value of the writer. {@link Cases} makes each case once, so they are compared by identity. */
final class Case {
    /**
     * The nodes are representatives.
     *
     * @param passed the nodes that accept the value
     * @param failed the nodes that refuse it
     * @param decided the numbers of the choices that have been split already
     * @param maySplit false for a quick side proof
     */
    record Facts(Set<Node> passed, Set<Node> failed, Set<Integer> decided, Set<Kind> kinds, boolean maySplit) {}

    final Facts facts;

    /** The rules of the passed nodes, by their numbers in {@link Sameness}. */
    final Map<Integer, Rule> rules;

    /** The product of the sizes of the splits that led here. */
    final long ways;

    Case(Facts facts, Map<Integer, Rule> rules, long ways) {
        this.facts = facts;
        this.rules = rules;
        this.ways = ways;
    }

    Set<Kind> kinds() {
        return facts.kinds();
    }

    boolean mayBe(Set<Kind> kinds) {
        return !Collections.disjoint(kinds(), kinds);
    }

    <T extends Rule> List<T> rules(Class<T> type) {
        List<T> found = new ArrayList<>();
        for (Rule rule : rules.values()) {
            if (type.isInstance(rule)) {
                found.add(type.cast(rule));
            }
        }
        return found;
    }

    /** Returns the shortest list of values that the rules have. The other rules may refuse some of them. */
    Optional<Collection<JsonNode>> listedValues() {
        return rules(Rule.Values.class).stream()
                .map(values -> values.byText().values())
                .min(Comparator.comparingInt(Collection::size));
    }
}
