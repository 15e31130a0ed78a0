package io.ottla.formats.avro;

import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Finds where a reader's schema fails on a writer's, with the verdicts of Avro's {@link SchemaCompatibility}. That class
 * cannot be stopped, doubles its list of problems with each level of a type that is used twice, and names no field inside
 * a union. It also
 * ignores logical types, which count here. Each comparison has an instance of its own.
 */
final class Resolution {
    private static final int PROBLEMS_MAX = 20;

    /** A level of records takes three calls, and two recursive schemas may meet again only after several rounds. */
    private static final int CALLS_DEEP_MAX = 6 * Limits.NESTING_MAX;

    /** The price of an object that is kept, so that the effort bounds memory too. */
    private static final int STEPS_TO_KEEP = 20;

    /** A problem, put into words only if it is reported. A union drops those of the types that it tries in vain. */
    private record Problem(boolean isMisreading, Supplier<Incompatibility> words) {}

    private final Mismatches mismatches;
    private final Effort effort;

    /** The problems of each pair of named types. A pair that is being compared has none so far. */
    private final Map<Schema.SeenPair, List<Problem>> compared = new HashMap<>();

    /** Avro copies a property at each call, and a wrong scale may be a long list. */
    private final IdentityHashMap<Schema, Meaning> meanings = new IdentityHashMap<>();

    private int callsDeep;

    Resolution(Mismatches mismatches, Effort effort) {
        this.mismatches = mismatches;
        this.effort = effort;
    }

    List<Incompatibility> problems(Schema reader, Schema writer, Place place) {
        return compare(reader, writer, place).stream()
                .map(problem -> problem.words().get())
                .distinct()
                .toList();
    }

    private List<Problem> compare(Schema reader, Schema writer, Place place) {
        effort.spend(1);
        if (++callsDeep > CALLS_DEEP_MAX) {
            throw new TooLargeException("The two schemas nest too deeply in each other to be compared.");
        }
        List<Problem> problems;
        if (writer.isUnion()) {
            problems = List.of();
            for (Schema branch : writer.getTypes()) {
                problems = joined(problems, branch(reader, branch, place));
            }
        } else {
            problems = reader.isUnion() ? anyBranch(reader, writer, place) : single(reader, writer, place);
        }
        callsDeep--;
        return problems;
    }

    /** Compares one type of a writer's union. */
    private List<Problem> branch(Schema reader, Schema writer, Place place) {
        return reader.isUnion() || reader.getType() == writer.getType() || isPromoted(reader, writer)
                ? compare(reader, writer, place)
                : problem(() -> mismatches.branch(place, writer));
    }

    /**
     * A reader takes a type that it does not fail on, even if another has the writer's meaning. If it fails on all, the
     * problems are those of the first with the writer's kind and name.
     */
    private List<Problem> anyBranch(Schema union, Schema writer, Place place) {
        Integer namesake = union.getIndexNamed(writer.getFullName());
        if (namesake != null) {
            List<Problem> problems = compare(union.getTypes().get(namesake), writer, place);
            if (hasNoFailure(problems)) {
                return problems;
            }
        }
        List<Problem> nearest = List.of();
        for (Schema reader : union.getTypes()) {
            effort.spend(1);
            if (isPromoted(reader, writer) || (reader.getType() == writer.getType() && namesMatch(reader, writer))) {
                List<Problem> problems = compare(reader, writer, place);
                if (hasNoFailure(problems)) {
                    return problems;
                }
                nearest = nearest.isEmpty() ? problems : nearest;
            }
        }
        return nearest.isEmpty() ? problem(() -> mismatches.branch(place, writer)) : nearest;
    }

    private List<Problem> single(Schema reader, Schema writer, Place place) {
        if (reader.getType() != writer.getType()) {
            return isPromoted(reader, writer)
                    ? meaning(reader, writer, place)
                    : problem(() -> mismatches.type(place, reader, writer));
        }
        return switch (reader.getType()) {
            case ARRAY -> compare(reader.getElementType(), writer.getElementType(), place);
            case MAP -> compare(reader.getValueType(), writer.getValueType(), place);
            case RECORD, ENUM, FIXED -> named(reader, writer, place.inside(reader));
            case INT, LONG, BYTES, STRING -> meaning(reader, writer, place);
            case NULL, BOOLEAN, FLOAT, DOUBLE, UNION -> List.of();
        };
    }

    private List<Problem> meaning(Schema reader, Schema writer, Place place) {
        Meaning read = meanings.computeIfAbsent(reader, Meaning::of);
        Meaning written = meanings.computeIfAbsent(writer, Meaning::of);
        return read.reads(written)
                ? List.of()
                : kept(new Problem(true, () -> mismatches.meaning(place, read, written)));
    }

    private static boolean isPromoted(Schema reader, Schema writer) {
        Schema.Type to = reader.getType();
        return switch (writer.getType()) {
            case INT -> to == Schema.Type.LONG || to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case LONG -> to == Schema.Type.FLOAT || to == Schema.Type.DOUBLE;
            case FLOAT -> to == Schema.Type.DOUBLE;
            case STRING -> to == Schema.Type.BYTES;
            case BYTES -> to == Schema.Type.STRING;
            case NULL, BOOLEAN, DOUBLE, RECORD, ENUM, FIXED, ARRAY, MAP, UNION -> false;
        };
    }

    private boolean namesMatch(Schema reader, Schema writer) {
        if (!Place.isNamed(reader)) {
            return true;
        }
        effort.spend(reader.getAliases().size());
        return SchemaCompatibility.schemaNameEquals(reader, writer);
    }

    private List<Problem> named(Schema reader, Schema writer, Place place) {
        Schema.SeenPair pair = new Schema.SeenPair(reader, writer);
        List<Problem> problems = compared.putIfAbsent(pair, List.of());
        if (problems != null) {
            return problems;
        }
        effort.spend(STEPS_TO_KEEP);
        problems = namesMatch(reader, writer) ? List.of() : problem(() -> mismatches.name(place, reader, writer));
        if (reader.getType() == Schema.Type.RECORD) {
            Map<String, String> readers = new HashMap<>();
            for (Schema.Field field : reader.getFields()) {
                problems = joined(problems, field(field, writer, readers, place.field(field.name())));
            }
        } else if (reader.getType() == Schema.Type.ENUM) {
            problems = joined(problems, symbols(reader, writer, place));
        } else if (reader.getFixedSize() != writer.getFixedSize()) {
            problems = joined(problems, problem(() -> mismatches.size(place, reader, writer)));
        } else {
            problems = joined(problems, meaning(reader, writer, place));
        }
        compared.put(pair, problems);
        return problems;
    }

    /** @param readers the names of the writer's fields that are read so far, each with the field that reads it */
    private List<Problem> field(Schema.Field field, Schema writer, Map<String, String> readers, Place place) {
        effort.spend(1L + field.aliases().size());
        Schema.Field written = writer.getField(field.name());
        for (String alias : field.aliases()) {
            Schema.Field other = writer.getField(alias);
            if (other != null && written != null && other != written) {
                return problem(() -> mismatches.ambiguousAlias(place, alias));
            }
            written = other == null ? written : other;
        }
        if (written == null) {
            return field.hasDefaultValue() ? List.of() : problem(() -> mismatches.missingDefault(place));
        }
        List<Problem> problems = compare(field.schema(), written.schema(), place);
        String name = written.name();
        String rival = readers.putIfAbsent(name, field.name());
        return rival == null
                ? problems
                : joined(problems, kept(new Problem(true, () -> mismatches.sharedField(place, rival, name))));
    }

    private List<Problem> symbols(Schema reader, Schema writer, Place place) {
        effort.spend(writer.getEnumSymbols().size());
        return reader.getEnumDefault() != null
                        || writer.getEnumSymbols().stream().allMatch(reader::hasEnumSymbol)
                ? List.of()
                : problem(() -> mismatches.symbols(place, reader, writer));
    }

    private static boolean hasNoFailure(List<Problem> problems) {
        return problems.stream().allMatch(Problem::isMisreading);
    }

    private List<Problem> problem(Supplier<Incompatibility> failure) {
        return kept(new Problem(false, failure));
    }

    private List<Problem> kept(Problem problem) {
        effort.spend(STEPS_TO_KEEP);
        return List.of(problem);
    }

    private static List<Problem> joined(List<Problem> first, List<Problem> second) {
        if (second.isEmpty()
                || (first.size() == PROBLEMS_MAX && (!first.getLast().isMisreading() || hasNoFailure(second)))) {
            return first;
        }
        return Stream.concat(first.stream(), second.stream())
                .distinct()
                .sorted(Comparator.comparing(Problem::isMisreading))
                .limit(PROBLEMS_MAX)
                .toList();
    }
}
