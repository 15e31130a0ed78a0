package io.ottla.formats.json.compare;

import io.ottla.formats.json.model.Kind;
import io.ottla.formats.json.model.Measure;
import io.ottla.formats.json.model.Measure.End;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.model.Rule;
import io.ottla.formats.json.model.Rule.Bound;
import io.ottla.registry.format.Effort;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.stream.Stream;

/** The arithmetic of a case's bounds. */
final class Ranges {
    /** A limit with a larger exponent is not rounded, since that would write out all its digits. */
    private static final int SCALE_MAX = 50;

    private Ranges() {}

    static boolean keeps(Case writer, Bound reader) {
        Bound demanded = rounded(reader, writer);
        return tightest(writer, reader)
                .filter(own -> implies(rounded(own, writer), demanded))
                .isPresent();
    }

    static boolean keeps(Case writer, Rule.MultipleOf reader, Effort effort) {
        for (Rule.MultipleOf own : writer.rules(Rule.MultipleOf.class)) {
            effort.spend(own.weight() + reader.weight());
            if (reader.allows(own.divisor())) {
                return true;
            }
        }
        return !writer.kinds().contains(Kind.FRACTION) && reader.allows(BigDecimal.ONE);
    }

    /** Returns the case's bound on the same quantity and end. */
    static Optional<Bound> tightest(Case writer, Bound like) {
        return tightest(writer, like.measure(), like.end());
    }

    /** Returns a bound of a length or size. The largest int stands for no upper bound. */
    static int count(Case writer, Measure measure, End end) {
        return tightest(writer, measure, end)
                .map(bound -> bound.limit().intValue())
                .orElse(Integer.MAX_VALUE);
    }

    /** Tells if the bounds leave no value of this kind. */
    static boolean isEmpty(Case writer, Kind kind) {
        for (Measure measure : Measure.values()) {
            if (measure.kinds().contains(kind)) {
                Optional<Bound> lower = tightest(writer, measure, End.LOWER).map(bound -> rounded(bound, writer));
                Optional<Bound> upper = tightest(writer, measure, End.UPPER).map(bound -> rounded(bound, writer));
                return lower.isPresent()
                        && upper.isPresent()
                        && !(lower.get().allows(upper.get().limit())
                                && upper.get().allows(lower.get().limit()));
            }
        }
        return false;
    }

    /** Tells if an object can have only the named properties. */
    static boolean isClosed(Rule.Properties rule) {
        return rule.patterns().isEmpty() && rule.others().filter(Node::isNever).isPresent();
    }

    private static Optional<Bound> tightest(Case writer, Measure measure, End end) {
        Stream<Bound> natural = measure != Measure.VALUE && end == End.LOWER
                ? Stream.of(Bound.ofCount(measure, end, 0))
                : Stream.empty();
        return Stream.concat(writer.rules.values().stream().flatMap(rule -> boundOf(rule).stream()), natural)
                .filter(bound -> bound.measure() == measure && bound.end() == end)
                .reduce((one, other) -> implies(one, other) ? one : other);
    }

    private static Optional<Bound> boundOf(Rule rule) {
        if (rule instanceof Rule.Required required) {
            return Optional.of(Bound.ofCount(
                    Measure.PROPERTIES, End.LOWER, required.names().size()));
        }
        if (rule instanceof Rule.Properties properties && isClosed(properties)) {
            return Optional.of(Bound.ofCount(
                    Measure.PROPERTIES, End.UPPER, properties.named().size()));
        }
        if (rule instanceof Rule.Items items
                && items.rest().filter(Node::isNever).isPresent()) {
            return Optional.of(
                    Bound.ofCount(Measure.ITEMS, End.UPPER, items.first().size()));
        }
        return rule instanceof Bound bound ? Optional.of(bound) : Optional.empty();
    }

    private static boolean implies(Bound one, Bound other) {
        return other.allows(one.limit()) || (one.isExclusive() && one.limit().compareTo(other.limit()) == 0);
    }

    /** Moves a bound on whole numbers to the last one that it allows: below 10 is at most 9. */
    private static Bound rounded(Bound bound, Case writer) {
        if (writer.kinds().contains(Kind.FRACTION) || Math.abs(bound.limit().scale()) > SCALE_MAX) {
            return bound;
        }
        boolean isLower = bound.end() == End.LOWER;
        BigDecimal whole = bound.limit().setScale(0, isLower ? RoundingMode.CEILING : RoundingMode.FLOOR);
        BigDecimal last = bound.allows(whole) ? whole : whole.add(BigDecimal.valueOf(isLower ? 1 : -1));
        return new Bound(bound.measure(), bound.end(), last, false);
    }
}
