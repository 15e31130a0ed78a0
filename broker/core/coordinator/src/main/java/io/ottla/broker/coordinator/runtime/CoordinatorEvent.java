package io.ottla.broker.coordinator.runtime;

import java.util.Optional;

/** A change to a coordinator's state, decided by its {@link CoordinatorMachine}. */
public interface CoordinatorEvent {
    /**
     * The log record that stores the event. Empty if the event is kept in memory only. It is then lost when another
     * broker takes over the coordinator.
     */
    Optional<CoordinatorRecord> record();
}
