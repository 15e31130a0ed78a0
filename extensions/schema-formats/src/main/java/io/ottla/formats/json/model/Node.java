package io.ottla.formats.json.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A schema or subschema: a value passes if it keeps all rules. Nodes are compared by identity, since the graph has
 * cycles. Each cycle leads through a property or an item.
 */
public final class Node {
    public static final Node ANY = of();
    public static final Node NEVER = of(new Rule.Types(Set.of()));

    private final boolean hasDefault;
    private List<Rule> rules;

    /** Makes a node that other nodes can refer to before it is {@linkplain #define defined}. */
    public Node(boolean hasDefault) {
        this.hasDefault = hasDefault;
    }

    public static Node of(Rule... rules) {
        Node node = new Node(false);
        node.define(List.of(rules));
        return node;
    }

    public void define(List<Rule> given) {
        if (rules != null) {
            throw new IllegalStateException("The node is defined already");
        }
        rules = List.copyOf(given);
    }

    public List<Rule> rules() {
        return rules;
    }

    /** Skips the nodes that only refer to another one. */
    public Node resolved() {
        return target().map(Node::resolved).orElse(this);
    }

    public boolean hasDefault() {
        return hasDefault || target().filter(Node::hasDefault).isPresent();
    }

    /** Tells if the node has no rules, as {@code true} and {@code {}}. */
    public boolean isAny() {
        return resolved().rules.isEmpty();
    }

    /** Tells if the node is {@code false}. */
    public boolean isNever() {
        return resolved() == NEVER;
    }

    private Optional<Node> target() {
        return rules.size() == 1
                        && rules.getFirst() instanceof Rule.AllOf all
                        && all.parts().size() == 1
                ? Optional.of(all.parts().getFirst())
                : Optional.empty();
    }
}
