package io.ottla.formats.json.model;

import io.ottla.formats.json.model.Measure.End;
import io.ottla.formats.json.pattern.Regex;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** One demand of a schema. Keywords that only have a meaning together are one rule. */
public sealed interface Rule {

    /** The kinds of values that can break the rule. */
    default Set<Kind> subjects() {
        return Kind.ALL;
    }

    /** The subschemas, in an order that follows from the {@link #shape}. */
    default List<Node> children() {
        return List.of();
    }

    /** The rule without its children. Rules of one class with equal shapes and the same children mean the same. */
    default Object shape() {
        return this;
    }

    /** About the number of entries in the rule. */
    default int weight() {
        return 1 + children().size();
    }

    /** A rule that applies its children to the value itself. */
    sealed interface InPlace extends Rule {
        @Override
        default Object shape() {
            return children().size();
        }
    }

    /** A rule that a value can keep in several ways. */
    sealed interface Choice extends InPlace {}

    record Types(Set<Kind> kinds) implements Rule {}

    /** @param byText the values of {@code enum} or {@code const}, by their canonical texts */
    record Values(Map<String, JsonNode> byText) implements Rule {
        @Override
        public Object shape() {
            return byText.keySet();
        }

        @Override
        public int weight() {
            return 1
                    + byText.keySet().stream()
                            .mapToInt(text -> 1 + text.length() / 16)
                            .sum();
        }
    }

    record Bound(Measure measure, End end, BigDecimal limit, boolean isExclusive) implements Rule {
        public Bound {
            limit = limit.stripTrailingZeros();
        }

        public static Bound ofCount(Measure measure, End end, long count) {
            return new Bound(measure, end, BigDecimal.valueOf(count), false);
        }

        public boolean allows(BigDecimal quantity) {
            int inside = end == End.LOWER ? quantity.compareTo(limit) : limit.compareTo(quantity);
            return inside > 0 || (inside == 0 && !isExclusive);
        }

        public String keyword() {
            if (isExclusive) {
                return end == End.LOWER ? "exclusiveMinimum" : "exclusiveMaximum";
            }
            return measure.keyword(end);
        }

        @Override
        public Set<Kind> subjects() {
            return measure.kinds();
        }
    }

    record MultipleOf(BigDecimal divisor) implements Rule {
        public MultipleOf {
            divisor = divisor.stripTrailingZeros();
        }

        /** Takes time by the number of digits, however large the exponents are. */
        public boolean allows(BigDecimal number) {
            BigDecimal dividend = number.stripTrailingZeros();
            long zeros = (long) divisor.scale() - dividend.scale();
            if (dividend.signum() == 0 || zeros < 0) {
                return dividend.signum() == 0;
            }
            // Further zeros add only twos and fives, and the divisor has fewer of those than it has bits.
            BigInteger digits = divisor.unscaledValue();
            BigInteger power = BigInteger.TEN.pow((int) Math.min(zeros, digits.bitLength()));
            return dividend.unscaledValue().multiply(power).mod(digits).signum() == 0;
        }

        @Override
        public Set<Kind> subjects() {
            return Kind.NUMBERS;
        }

        @Override
        public int weight() {
            return divisor.precision();
        }
    }

    record Matches(Regex regex) implements Rule {
        @Override
        public Set<Kind> subjects() {
            return Set.of(Kind.STRING);
        }
    }

    /** A rule about arrays. */
    sealed interface OfArray extends Rule {
        @Override
        default Set<Kind> subjects() {
            return Set.of(Kind.ARRAY);
        }
    }

    record UniqueItems() implements OfArray {}

    /** @param first the schemas of a tuple's positions */
    record Items(List<Node> first, Optional<Node> rest) implements OfArray {
        public Node at(int index) {
            return index < first.size() ? first.get(index) : rest.orElse(Node.ANY);
        }

        @Override
        public List<Node> children() {
            return Stream.concat(first.stream(), rest.stream()).toList();
        }

        @Override
        public Object shape() {
            return List.of(first.size(), rest.isPresent());
        }
    }

    record Contains(Node item, int min, int max) implements OfArray {
        @Override
        public List<Node> children() {
            return List.of(item);
        }

        @Override
        public Object shape() {
            return List.of(min, max);
        }
    }

    /** A rule about objects. */
    sealed interface OfObject extends Rule {
        @Override
        default Set<Kind> subjects() {
            return Set.of(Kind.OBJECT);
        }
    }

    /** @param others the schema of {@code additionalProperties} */
    record Properties(SortedMap<String, Node> named, SortedMap<Regex, Node> patterns, Optional<Node> others)
            implements OfObject {
        @Override
        public List<Node> children() {
            List<Node> all = new ArrayList<>(named.values());
            all.addAll(patterns.values());
            others.ifPresent(all::add);
            return all;
        }

        @Override
        public Object shape() {
            return List.of(List.copyOf(named.keySet()), List.copyOf(patterns.keySet()), others.isPresent());
        }
    }

    /** @param declared the properties next to this keyword. They are no part of the demand, but have the defaults */
    record Required(Set<String> names, Map<String, Node> declared) implements OfObject {
        @Override
        public Object shape() {
            return names;
        }

        @Override
        public int weight() {
            return 1 + names.size();
        }
    }

    record PropertyNames(Node name) implements OfObject {
        @Override
        public List<Node> children() {
            return List.of(name);
        }

        @Override
        public Object shape() {
            return 1;
        }
    }

    /** The only rule whose meaning depends on the other rules of its node. */
    record Unevaluated(Kind container, Node rest) implements Rule {
        public String keyword() {
            return container == Kind.OBJECT ? "unevaluatedProperties" : "unevaluatedItems";
        }

        @Override
        public Set<Kind> subjects() {
            return Set.of(container);
        }

        @Override
        public List<Node> children() {
            return List.of(rest);
        }

        @Override
        public Object shape() {
            return container;
        }
    }

    /** The parts of {@code allOf}, the targets of references, and the dependencies of properties. */
    record AllOf(List<Node> parts) implements InPlace {
        @Override
        public List<Node> children() {
            return parts;
        }
    }

    record Not(Node refused) implements InPlace {
        @Override
        public List<Node> children() {
            return List.of(refused);
        }
    }

    /** @param isExclusive true for {@code oneOf}, and false for {@code anyOf} */
    record Union(List<Node> branches, boolean isExclusive) implements Choice {
        public String keyword() {
            return isExclusive ? "oneOf" : "anyOf";
        }

        @Override
        public List<Node> children() {
            return branches;
        }

        @Override
        public Object shape() {
            return List.of(branches.size(), isExclusive);
        }
    }

    /** @param trigger the property that others depend on; empty for {@code if} */
    record Conditional(Node test, Node then, Node otherwise, Optional<String> trigger) implements Choice {
        @Override
        public List<Node> children() {
            return List.of(test, then, otherwise);
        }

        @Override
        public Object shape() {
            return trigger;
        }
    }
}
