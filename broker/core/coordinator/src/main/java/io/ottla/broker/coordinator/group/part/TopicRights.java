package io.ottla.broker.coordinator.group.part;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Tells if a client has a certain right to a topic. */
@FunctionalInterface
public interface TopicRights extends Predicate<String> {
    /** The threads that may ask, if the answers take time. A coordinator then needs a {@link RightsCheck}. */
    default Optional<Executor> elsewhere() {
        return Optional.empty();
    }
}
