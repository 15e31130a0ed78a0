package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.pattern.Regex;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import tools.jackson.databind.node.StringNode;

/** Proves the reader's rules about objects. */
final class ObjectRules {
    private static final Node STRING = Node.of(new Rule.Types(Set.of(Kind.STRING)));
    private static final Rule.Properties OPEN = new Rule.Properties(new TreeMap<>(), new TreeMap<>(), Optional.empty());

    private final Comparison comparison;
    private final Inclusion inclusion;
    private final Wording wording;

    ObjectRules(Comparison comparison, Inclusion inclusion) {
        this.comparison = comparison;
        this.inclusion = inclusion;
        wording = comparison.wording;
    }

    List<Incompatibility> ofProperties(Case writer, Rule.Properties reader) {
        List<Rule.Properties> written = writer.rules(Rule.Properties.class);
        Set<String> names = new TreeSet<>(reader.named().keySet());
        written.forEach(rule -> names.addAll(rule.named().keySet()));
        comparison.effort.spend(names.size());
        Problems problems = new Problems();
        for (String name : names) {
            for (Node schema : problems.isFull() ? List.<Node>of() : schemasOf(reader, name)) {
                problems.addBelow(name, ofProperty(writer, name, schema, reader));
            }
        }
        List<Rule.Properties> witnesses = written.isEmpty() ? List.of(OPEN) : written;
        for (Regex pattern : reader.patterns().keySet()) {
            problems.addBelow("/" + pattern.source() + "/", byAny(witnesses, rule -> ofPattern(rule, pattern, reader)));
        }
        problems.add(byAny(witnesses, rule -> ofOthers(rule, reader)));
        return problems.list();
    }

    private List<Incompatibility> ofProperty(Case writer, String name, Node schema, Rule.Properties reader) {
        List<Node> written = schemasOf(writer, name);
        List<Incompatibility> found = inclusion.ofPart(written, schema);
        if (found.isEmpty()) {
            return found;
        }
        if (schema.isNever()) {
            return wording.lacksProperty();
        }
        boolean isUndeclared = written.stream().allMatch(Node::isAny)
                && writer.rules(Rule.Properties.class).stream()
                        .noneMatch(rule -> rule.named().containsKey(name));
        return isUndeclared && reader.named().containsKey(name) ? wording.openObject() : found;
    }

    /** The writer keeps all of its rules, so one that gives a proof is enough. */
    private List<Incompatibility> byAny(
            List<Rule.Properties> written, Function<Rule.Properties, List<Incompatibility>> proof) {
        List<Incompatibility> found = Problems.NONE;
        for (Rule.Properties rule : written) {
            comparison.effort.spend(1 + rule.patterns().size());
            found = proof.apply(rule);
            if (found.isEmpty()) {
                break;
            }
        }
        return found;
    }

    /** Compares the properties that neither side names, and that match a pattern of the reader. */
    private List<Incompatibility> ofPattern(Rule.Properties writer, Regex pattern, Rule.Properties reader) {
        Node schema = reader.patterns().get(pattern);
        if (writer.patterns().containsKey(pattern)) {
            return inclusion.ofPart(List.of(writer.patterns().get(pattern)), schema);
        }
        Problems problems = new Problems();
        writer.patterns().forEach((other, node) -> {
            if (!other.excludes(pattern)) {
                problems.add(inclusion.ofPart(List.of(node), schema));
            }
        });
        List<Incompatibility> found = inclusion.ofPart(List.of(othersOf(writer)), schema);
        problems.add(!found.isEmpty() && othersOf(writer).isAny() ? wording.openObject() : found);
        return problems.list();
    }

    /** Compares the properties that neither side names, and that match no pattern of the reader. */
    private List<Incompatibility> ofOthers(Rule.Properties writer, Rule.Properties reader) {
        if (reader.others().isEmpty() || coversAllNames(reader)) {
            return Problems.NONE;
        }
        Node schema = reader.others().get();
        Problems problems = new Problems();
        writer.patterns().forEach((pattern, node) -> {
            if (!reader.patterns().containsKey(pattern)) {
                List<Incompatibility> found = inclusion.ofPart(List.of(node), schema);
                problems.addBelow(
                        "/" + pattern.source() + "/",
                        !found.isEmpty() && schema.isNever() ? wording.lacksProperty() : found);
            }
        });
        List<Incompatibility> found = inclusion.ofPart(List.of(othersOf(writer)), schema);
        if (!found.isEmpty() && schema.isNever()) {
            problems.add(wording.closedObject());
        } else {
            problems.addBelow("*", found);
        }
        return problems.list();
    }

    private Node othersOf(Rule.Properties rule) {
        return coversAllNames(rule) ? Node.NEVER : rule.others().orElse(Node.ANY);
    }

    private boolean coversAllNames(Rule.Properties rule) {
        comparison.effort.spend(rule.patterns().size());
        return rule.patterns().keySet().stream().anyMatch(Regex::matchesAll);
    }

    List<Incompatibility> ofRequired(Case writer, Rule.Required reader, Conventions conventions) {
        List<Rule.Required> written = writer.rules(Rule.Required.class);
        comparison.effort.spend((long) reader.names().size() * (1 + written.size() / 8));
        Problems problems = new Problems();
        for (String name : reader.names()) {
            if (written.stream().noneMatch(rule -> rule.names().contains(name)) && !conventions.fillsIn(reader, name)) {
                problems.addBelow(name, wording.required());
            }
        }
        return problems.list();
    }

    List<Incompatibility> ofNames(Case writer, Rule.PropertyNames reader) {
        List<Node> written = new ArrayList<>(List.of(STRING));
        writer.rules(Rule.PropertyNames.class).forEach(rule -> written.add(rule.name()));
        boolean isKept = comparison.exact.ofPart(written, reader.name()).isEmpty()
                || writer.rules(Rule.Properties.class).stream()
                        .filter(Ranges::isClosed)
                        .anyMatch(closed -> closed.named().keySet().stream()
                                .allMatch(name -> comparison.accepts(reader.name(), StringNode.valueOf(name))));
        return isKept ? Problems.NONE : wording.undecided("propertyNames");
    }

    boolean requiresTheImpossible(Case writer) {
        for (Rule.Required rule : writer.rules(Rule.Required.class)) {
            for (String name : rule.names()) {
                if (inclusion.ofPart(schemasOf(writer, name), Node.NEVER).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the nodes that the property passes, if the writer has it. */
    private List<Node> schemasOf(Case writer, String name) {
        comparison.effort.spend(writer.rules.size() / 4);
        for (Rule.PropertyNames rule : writer.rules(Rule.PropertyNames.class)) {
            if (!comparison.accepts(rule.name(), StringNode.valueOf(name))) {
                return List.of(Node.NEVER);
            }
        }
        List<Node> schemas = new ArrayList<>();
        writer.rules(Rule.Properties.class).forEach(rule -> schemas.addAll(schemasOf(rule, name)));
        return Collections.unmodifiableList(schemas);
    }

    private List<Node> schemasOf(Rule.Properties rule, String name) {
        List<Node> schemas = new ArrayList<>();
        Optional.ofNullable(rule.named().get(name)).ifPresent(schemas::add);
        rule.patterns().forEach((pattern, node) -> {
            if (pattern.finds(name, comparison.effort::spend)) {
                schemas.add(node);
            }
        });
        return schemas.isEmpty() ? rule.others().stream().toList() : schemas;
    }
}
