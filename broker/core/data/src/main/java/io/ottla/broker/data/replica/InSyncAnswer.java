package io.ottla.broker.data.replica;

import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;

/** The outcome of an {@link InSyncChange}. */
public sealed interface InSyncAnswer {
    /**
     * The change was made. The fields are the partition's new state. The leader uses them at once, without waiting for
     * the metadata.
     */
    record Applied(int leaderEpoch, int partitionEpoch, ReplicaList inSync) implements InSyncAnswer {}

    /** The controller's error for this partition, or for the whole request. */
    record Refused(ErrorCode error) implements InSyncAnswer {}

    /** The change has not reached the controller. */
    record Unsent() implements InSyncAnswer {}
}
