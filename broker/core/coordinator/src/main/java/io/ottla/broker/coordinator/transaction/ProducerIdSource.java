package io.ottla.broker.coordinator.transaction;

import java.util.OptionalLong;
import java.util.function.Consumer;

/** Hands out producer ids that are unique in the cluster. May be called from any thread, and never blocks. */
@FunctionalInterface
public interface ProducerIdSource {
    /** Fetches an id. The answer comes once, on any thread; empty while no controller can be reached. */
    void next(Consumer<OptionalLong> answer);
}
