package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.CoordinatorEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/** A change to groups or offsets. */
public interface GroupEvent extends CoordinatorEvent {

    /** An event whose log record holds all that is needed to apply it. */
    record Stored(CoordinatorRecord stored) implements GroupEvent {
        @Override
        public Optional<CoordinatorRecord> record() {
            return Optional.of(stored);
        }
    }

    /** An event that is not logged, such as a step of a rebalance. It is lost when the coordinator moves. */
    interface Volatile extends GroupEvent {
        @Override
        default Optional<CoordinatorRecord> record() {
            return Optional.empty();
        }

        /** The heap that the event makes its group keep; empty if that is a few bytes. */
        default Optional<Weight> weight() {
            return Optional.empty();
        }
    }

    static GroupEvent stored(ApiMessage key, ApiMessage value, int version) {
        return new Stored(CoordinatorRecord.of(key, value, version));
    }

    static GroupEvent removed(ApiMessage key) {
        return new Stored(CoordinatorRecord.tombstone(key));
    }
}
