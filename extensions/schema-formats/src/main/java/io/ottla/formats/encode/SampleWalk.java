package io.ottla.formats.encode;

import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.TooLargeException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Bounds the walk through a schema that makes one sample. Types may contain themselves, or double at each level.
 *
 * @param <T> a type of the schema, compared by identity
 */
public final class SampleWalk<T> {
    private static final int STEPS_MAX = 2_000;
    private static final int DEPTH_MAX = 50;
    private static final int LENGTH_MAX = 20_000;

    private final Deque<T> path = new ArrayDeque<>();
    private int steps;
    private long length;

    /** Returns the sample as text; empty if it is too large. */
    public static Optional<String> print(Supplier<JsonNode> sample) {
        try {
            return Optional.of(Printing.compact(sample.get()));
        } catch (TooLargeException tooLarge) {
            return Optional.empty();
        }
    }

    /** Makes the value of a type. */
    public JsonNode enter(T type, Supplier<JsonNode> value) {
        step();
        path.push(type);
        JsonNode made = value.get();
        path.pop();
        spend(Printing.literal(made).length());
        made.propertyNames().forEach(name -> spend(name.length()));
        return made;
    }

    /** True while the value of this type is being made. */
    public boolean isInside(T type) {
        return path.stream().anyMatch(outer -> outer == type);
    }

    public void step() {
        if (++steps > STEPS_MAX || path.size() > DEPTH_MAX) {
            throw new TooLargeException("The sample has too many values.");
        }
    }

    /** Counts characters of the sample, and returns their number. */
    public int spend(long characters) {
        if (characters > LENGTH_MAX - length) {
            throw new TooLargeException("The sample is too long.");
        }
        length += characters;
        return (int) characters;
    }
}
