package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;

/** Tells if a client may commit offsets for a group. */
public sealed interface CommitPermission {
    /** Allows all partitions. */
    PartitionCheck ANY_PARTITION = (topic, topicId, partition) -> ErrorCode.NONE;

    /**
     * The commit is allowed.
     *
     * @param check to be called for each partition; an error refuses the whole request
     * @param timers timers to set, because the commit counts as a heartbeat
     */
    record Granted(PartitionCheck check, List<TimerCommand> timers) implements CommitPermission {}

    record Refused(ErrorCode error) implements CommitPermission {}

    /** Checks if an offset may be committed for a partition. */
    @FunctionalInterface
    interface PartitionCheck {
        ErrorCode check(String topic, Uuid topicId, int partition);
    }

    static CommitPermission granted() {
        return new Granted(ANY_PARTITION, List.of());
    }
}
