package io.ottla.broker.coordinator.transaction.state;

import io.ottla.broker.coordinator.runtime.CoordinatorEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.storage.TopicPartition;
import java.util.Optional;
import java.util.SortedSet;

/** A change to the state of a transaction coordinator. {@link TransactionBook#apply} carries it out. */
public sealed interface TransactionEvent extends CoordinatorEvent {

    /**
     * Replaces the state of a transactional id.
     *
     * @param version the cluster's {@link TransactionVersion}, which sets the record's format
     */
    record Changed(Transaction now, short version) implements TransactionEvent {
        @Override
        public Optional<CoordinatorRecord> record() {
            return Optional.of(TransactionRecords.of(now, version));
        }
    }

    /** Removes a transactional id that has not been used for a long time. */
    record Expired(String transactionalId) implements TransactionEvent {
        @Override
        public Optional<CoordinatorRecord> record() {
            return Optional.of(TransactionRecords.tombstone(transactionalId));
        }
    }

    /** Events that are not in the log. A coordinator that loads the log starts without them. */
    sealed interface Volatile extends TransactionEvent {
        @Override
        default Optional<CoordinatorRecord> record() {
            return Optional.empty();
        }
    }

    /**
     * The coordinator has asked some partitions to write the transaction's marker.
     *
     * @param round identifies the request
     * @param againMs when partitions that have not answered are asked again
     */
    record MarkersRequested(String transactionalId, long round, SortedSet<TopicPartition> partitions, long againMs)
            implements Volatile {}

    /** A partition without a marker is not asked again before {@code againMs}. */
    record MarkerPostponed(String transactionalId, TopicPartition partition, long againMs) implements Volatile {}

    /** A partition has its marker or needs none. */
    record MarkerWritten(String transactionalId, TopicPartition partition) implements Volatile {}

    /** A request waits until a transaction is complete. */
    record WaitBegun(String transactionalId, String waiterKey) implements Volatile {}

    /** A request has stopped waiting. */
    record WaitEnded(String transactionalId, String waiterKey) implements Volatile {}

    /** The clock was set back to before the transaction began, so its timeout now counts from {@code fromMs}. */
    record TimeoutRestarted(String transactionalId, long fromMs) implements Volatile {}

    /** The cluster's {@link TransactionVersion} has changed. */
    record VersionFinalised(short version) implements Volatile {}
}
