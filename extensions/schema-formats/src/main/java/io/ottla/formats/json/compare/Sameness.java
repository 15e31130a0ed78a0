package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.registry.format.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the nodes and rules that are written alike, apart from annotations, order and references. They need no proof.
 *
 * <p>Nodes start in one class for each shape. A class is divided until all its nodes have their children in the same
 * classes, as when an automaton is minimised. That also works for recursive schemas.
 */
final class Sameness {
    private record Written(int shape, List<Node> children) {}

    private final Effort effort;
    private final Map<Node, List<Node>> parents = new HashMap<>();
    private final Map<Node, Integer> classes = new HashMap<>();
    private final Map<Integer, Integer> classSizes = new HashMap<>();
    private final Map<Integer, Node> representatives = new HashMap<>();
    private final Map<Shape, Integer> shapeNumbers = new HashMap<>();
    private final Map<Written, Integer> ruleNumbers = new HashMap<>();
    private final IdentityHashMap<Rule, Integer> rules = new IdentityHashMap<>();

    Sameness(Node one, Node other, Effort effort) {
        this.effort = effort;
        List<Node> nodes = reachableFrom(List.of(Node.NEVER, one.resolved(), other.resolved()));
        grouped(nodes, node -> node.rules().stream().mapToInt(this::shapeOf).toArray())
                .forEach(this::moveToNewClass);
        Collection<Node> unsettled = nodes;
        while (!unsettled.isEmpty()) {
            unsettled = divide(unsettled);
        }
        nodes.forEach(node -> representatives.putIfAbsent(classes.get(node), node));
    }

    /** Returns one node for all that are the same. A node that neither schema has stands for itself. */
    Node representative(Node node) {
        Node own = node.resolved();
        return representatives.getOrDefault(classes.get(own), own);
    }

    /** Returns one number for all rules that are the same. */
    int numberOf(Rule rule) {
        return rules.computeIfAbsent(rule, unknown -> {
            List<Node> children =
                    rule.children().stream().map(this::representative).toList();
            return ruleNumbers.computeIfAbsent(new Written(shapeOf(rule), children), unused -> ruleNumbers.size());
        });
    }

    /** Returns the branches that count. A repeated one means nothing in {@code anyOf}. */
    List<Node> branchesOf(Rule.Union union) {
        effort.spend(union.branches().size());
        Set<Node> seen = new HashSet<>();
        return union.branches().stream()
                .filter(node -> seen.add(representative(node)) || union.isExclusive())
                .toList();
    }

    private List<Node> reachableFrom(List<Node> roots) {
        List<Node> nodes = new ArrayList<>(new LinkedHashSet<>(roots));
        nodes.forEach(root -> parents.put(root, new ArrayList<>()));
        for (int i = 0; i < nodes.size(); i++) {
            for (Node child : childrenOf(nodes.get(i))) {
                if (parents.putIfAbsent(child, new ArrayList<>()) == null) {
                    nodes.add(child);
                }
                parents.get(child).add(nodes.get(i));
            }
        }
        return nodes;
    }

    /** Takes the nodes of which a child has changed its class, and returns those for the next round. */
    private Set<Node> divide(Collection<Node> unsettled) {
        List<List<Node>> leaving = new ArrayList<>();
        for (List<Node> members : grouped(unsettled, node -> new int[] {classes.get(node)})) {
            List<List<Node>> parts = grouped(
                    members,
                    node -> childrenOf(node).stream().mapToInt(classes::get).toArray());
            parts.sort(Comparator.comparingInt(List::size));
            // The settled members keep the class. Without any, the largest part keeps it.
            boolean hasSettled = members.size() < classSizes.get(classes.get(members.getFirst()));
            leaving.addAll(hasSettled ? parts : parts.subList(0, parts.size() - 1));
        }
        Set<Node> next = new LinkedHashSet<>();
        for (List<Node> part : leaving) {
            moveToNewClass(part);
            part.forEach(node -> next.addAll(parents.get(node)));
        }
        return next;
    }

    private void moveToNewClass(List<Node> nodes) {
        int number = classSizes.size();
        classSizes.put(number, nodes.size());
        for (Node node : nodes) {
            classSizes.computeIfPresent(classes.put(node, number), (former, size) -> size - 1);
        }
    }

    private static List<List<Node>> grouped(Collection<Node> nodes, Function<Node, int[]> key) {
        Map<int[], List<Node>> groups = new TreeMap<>(Arrays::compare);
        nodes.forEach(node -> groups.computeIfAbsent(key.apply(node), unused -> new ArrayList<>())
                .add(node));
        return new ArrayList<>(groups.values());
    }

    private List<Node> childrenOf(Node node) {
        List<Node> children = new ArrayList<>();
        node.rules().forEach(rule -> rule.children().forEach(child -> children.add(child.resolved())));
        effort.spend(1 + children.size() / 2);
        return children;
    }

    private int shapeOf(Rule rule) {
        return shapeNumbers.computeIfAbsent(new Shape(rule), unused -> shapeNumbers.size());
    }

    /** A key that pays for each comparison, since a schema can have many shapes with one hash code. */
    private final class Shape {
        private final List<Object> parts;
        private final int steps;

        Shape(Rule rule) {
            parts = List.of(rule.getClass(), rule.shape());
            steps = 1 + rule.weight() / 4;
            effort.spend(steps);
        }

        @Override
        public boolean equals(Object other) {
            effort.spend(steps);
            return other instanceof Shape shape && parts.equals(shape.parts);
        }

        @Override
        public int hashCode() {
            return parts.hashCode();
        }
    }
}
