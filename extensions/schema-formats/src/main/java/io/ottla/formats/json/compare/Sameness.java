package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.schemas.format.Effort;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Finds the nodes and rules that are written alike, apart from annotations, order and references. They need no proof. */
final class Sameness {
    private static final int FINGERPRINT_DEPTH = 4;

    private record Pair(Node left, Node right) {}

    private record Written(int shape, List<Node> children) {}

    private final Effort effort;
    private final Map<Pair, Boolean> verdicts = new HashMap<>();
    private final Map<List<Object>, Integer> shapeNumbers = new HashMap<>();
    private final IdentityHashMap<Rule, Integer> shapes = new IdentityHashMap<>();
    private final Map<Node, long[]> fingerprints = new HashMap<>();
    private final Map<Long, List<Node>> representativesByFingerprint = new HashMap<>();
    private final Map<Node, Node> representatives = new HashMap<>();
    private final Map<Written, Integer> ruleNumbers = new HashMap<>();
    private final IdentityHashMap<Rule, Integer> rules = new IdentityHashMap<>();

    Sameness(Effort effort) {
        this.effort = effort;
    }

    /** Returns one node for all that are the same. */
    Node representative(Node node) {
        return representatives.computeIfAbsent(node, unknown -> {
            Node own = node.resolved();
            List<Node> similar = representativesByFingerprint.computeIfAbsent(
                    fingerprint(own, FINGERPRINT_DEPTH), unused -> new ArrayList<>());
            for (Node other : similar) {
                if (areSame(own, other)) {
                    return other;
                }
            }
            similar.add(own);
            return own;
        });
    }

    /** Returns one number for all rules that are the same. */
    int numberOf(Rule rule) {
        return rules.computeIfAbsent(rule, unknown -> {
            List<Node> children =
                    rule.children().stream().map(this::representative).toList();
            return ruleNumbers.computeIfAbsent(new Written(shapeOf(rule), children), unused -> ruleNumbers.size());
        });
    }

    /** Walks both graphs in step. A pair differs if it leads to a pair with other shapes; all others are the same. */
    boolean areSame(Node left, Node right) {
        Pair start = new Pair(left.resolved(), right.resolved());
        Map<Pair, List<Pair>> parents = new HashMap<>(Map.of(start, new ArrayList<>()));
        Deque<Pair> unseen = new ArrayDeque<>(List.of(start));
        Deque<Pair> different = new ArrayDeque<>();
        while (!unseen.isEmpty()) {
            Pair pair = unseen.remove();
            effort.spend(1);
            if (!verdicts.containsKey(pair) && pair.left != pair.right) {
                boolean isAlike = shapesOf(pair.left).equals(shapesOf(pair.right));
                verdicts.put(pair, isAlike);
                for (Pair child : isAlike ? childrenOf(pair) : List.<Pair>of()) {
                    if (parents.putIfAbsent(child, new ArrayList<>()) == null) {
                        unseen.add(child);
                    }
                    parents.get(child).add(pair);
                }
            }
            if (!verdicts.getOrDefault(pair, true)) {
                different.add(pair);
            }
        }
        while (!different.isEmpty()) {
            for (Pair parent : parents.get(different.remove())) {
                if (verdicts.replace(parent, true, false)) {
                    different.add(parent);
                }
            }
        }
        return verdicts.getOrDefault(start, true);
    }

    private List<Pair> childrenOf(Pair pair) {
        List<Node> left = childrenOf(pair.left);
        List<Node> right = childrenOf(pair.right);
        return IntStream.range(0, left.size())
                .mapToObj(i -> new Pair(left.get(i), right.get(i)))
                .toList();
    }

    private List<Node> childrenOf(Node node) {
        List<Node> children = new ArrayList<>();
        node.rules().forEach(rule -> rule.children().forEach(child -> children.add(child.resolved())));
        effort.spend(children.size() / 2);
        return children;
    }

    private List<Integer> shapesOf(Node node) {
        return node.rules().stream().map(this::shapeOf).toList();
    }

    private int shapeOf(Rule rule) {
        return shapes.computeIfAbsent(rule, unknown -> {
            int weight = rule.weight();
            effort.spend(weight / 4);
            Object shape = new Metered(rule.shape(), weight);
            return shapeNumbers.computeIfAbsent(List.of(rule.getClass(), shape), unused -> shapeNumbers.size());
        });
    }

    /** A shape that pays for each comparison, since a schema can have many with one hash code. */
    private final class Metered {
        private final Object shape;
        private final int weight;

        Metered(Object shape, int weight) {
            this.shape = shape;
            this.weight = weight;
        }

        @Override
        public boolean equals(Object other) {
            effort.spend(1 + weight / 4);
            return other instanceof Metered metered && shape.equals(metered.shape);
        }

        @Override
        public int hashCode() {
            return shape.hashCode();
        }
    }

    /** Hashes the first levels of a node. The result is odd, so that 0 can mean unknown. */
    private long fingerprint(Node node, int depth) {
        long[] known = fingerprints.computeIfAbsent(node, unused -> new long[FINGERPRINT_DEPTH + 1]);
        if (known[depth] == 0) {
            long hash = shapesOf(node).hashCode();
            for (Node child : depth == 0 ? List.<Node>of() : childrenOf(node)) {
                hash = Long.rotateLeft(hash * 0x9E3779B97F4A7C15L, 29) + fingerprint(child, depth - 1);
            }
            known[depth] = hash * 2 + 1;
        }
        return known[depth];
    }
}
