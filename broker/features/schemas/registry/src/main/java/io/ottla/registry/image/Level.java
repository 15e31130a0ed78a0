package io.ottla.registry.image;

import io.ottla.registry.format.Direction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rule that a subject's next version has to meet. A transitive one holds towards all live versions, and not only the latest. */
public enum Level {
    NONE,
    BACKWARD,
    BACKWARD_TRANSITIVE,
    FORWARD,
    FORWARD_TRANSITIVE,
    FULL,
    FULL_TRANSITIVE;

    public static Optional<Level> named(String name) {
        return Stream.of(values())
                .filter(level -> level.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public List<Direction> directions() {
        return switch (this) {
            case NONE -> List.of();
            case BACKWARD, BACKWARD_TRANSITIVE -> List.of(Direction.BACKWARD);
            case FORWARD, FORWARD_TRANSITIVE -> List.of(Direction.FORWARD);
            case FULL, FULL_TRANSITIVE -> List.of(Direction.BACKWARD, Direction.FORWARD);
        };
    }

    public boolean isTransitive() {
        return switch (this) {
            case NONE, BACKWARD, FORWARD, FULL -> false;
            case BACKWARD_TRANSITIVE, FORWARD_TRANSITIVE, FULL_TRANSITIVE -> true;
        };
    }
}
