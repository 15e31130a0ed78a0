package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.data.share.state.SharePartitionKey;
import java.util.Optional;

/** A change to the state of one share partition. Each is one record of the log. */
sealed interface StateEvent extends CoordinatorEvent {
    SharePartitionKey key();

    @Override
    default Optional<CoordinatorRecord> record() {
        return Optional.of(StateRecords.of(this));
    }

    /**
     * The whole state, which replaces all earlier records of its key.
     *
     * @param epoch counts the snapshots of the key
     * @param writtenMs later than {@code createdMs} if the snapshot was written only because the last one was old
     */
    record Snapshot(SharePartitionKey key, int epoch, int stateEpoch, Progress progress, long createdMs, long writtenMs)
            implements StateEvent {}

    record Update(SharePartitionKey key, int snapshotEpoch, Progress progress) implements StateEvent {}

    record Deletion(SharePartitionKey key) implements StateEvent {}
}
