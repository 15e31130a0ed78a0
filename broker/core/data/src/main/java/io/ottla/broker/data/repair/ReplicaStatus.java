package io.ottla.broker.data.repair;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import java.util.List;

/**
 * The trouble of one replica of this broker. Immutable.
 *
 * @param sinceMs the time of day at which the state began
 * @param damage the offsets that the replica cannot read
 */
public record ReplicaStatus(TopicPartition partition, State state, long sinceMs, List<OffsetRange> damage) {
    public enum State {
        /** Leads or follows with its damage, until that is repaired. */
        DAMAGED,
        /** May have missed tombstones, and follows no further. Its rebuild waits for the leader, or for room. */
        STALE,
        /** Is out of sync while its log is rebuilt, or its damaged tail is copied again. */
        REPAIRING,
        /** Is out of sync because its disk takes no records. */
        FULL,
        /** Is out of sync because its disk takes seconds for each write. */
        SLOW,
        /** Is in sync again after a repair. */
        REPAIRED
    }
}
