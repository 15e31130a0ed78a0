package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.SimulatedPartition.Written;
import io.ottla.storage.TopicPartition;
import java.util.List;

/** The records of a partition, as the checks of a simulation see them. */
interface ObservedPartition {
    TopicPartition name();

    /** All records, in order. */
    List<Written> log();

    /** For each record: true if committed, false if aborted, null while its transaction is open. */
    List<Boolean> outcomes();

    /** The committed records before the first record of an open transaction. */
    List<Written> readCommitted();

    default boolean isStable() {
        return !outcomes().contains(null);
    }
}
