package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DeleteShareGroupOffsetsResponse;
import java.util.Map;

/** A change to the states of a group's partitions, which share coordinators carry out. It fails if any part fails. */
public sealed interface StateJob extends Effect {
    Change change();

    /** Tells if a client waits for the job. Heartbeats begin the other jobs. */
    default boolean isAwaited() {
        return !(this instanceof Initialize || this instanceof Check);
    }

    /**
     * Creates the states of partitions to which members have newly subscribed.
     *
     * @param isRetry whether an earlier attempt has failed, or was lost with its coordinator
     */
    record Initialize(Restart change, long beganMs, boolean isRetry) implements StateJob {}

    /**
     * Makes sure that a group has its states, after loading and then from time to time. They are in another log than the
     * group. So a power failure, an unclean election or a late deletion may take a state that counts as initialized.
     */
    record Check(Restoration change) implements StateJob {}

    /** @param response the answer to the waiting client if the job succeeds */
    record AlterOffsets(Restart change, AlterShareGroupOffsetsResponse response) implements StateJob {}

    /** @param response the answer to the waiting client if the job succeeds */
    record DeleteOffsets(Deletion change, DeleteShareGroupOffsetsResponse response) implements StateJob {}

    record DeleteGroup(Deletion change) implements StateJob {}

    /** The part of a job that share coordinators see. */
    sealed interface Change {
        String groupId();

        PartitionSet partitions();
    }

    /** Replaces states by empty ones. The epoch fences the leaders that have read the old states, and earlier jobs. */
    record Restart(String groupId, int stateEpoch, Map<SharePartitionKey, Long> startOffsets) implements Change {
        @Override
        public PartitionSet partitions() {
            PartitionSet.Builder partitions = new PartitionSet.Builder();
            startOffsets.keySet().forEach(key -> partitions.add(key.topicId(), key.partition()));
            return partitions.build();
        }
    }

    /** Creates the states that are missing, and leaves the others as they are. */
    record Restoration(String groupId, PartitionSet partitions) implements Change {}

    record Deletion(String groupId, PartitionSet partitions) implements Change {}

    /** Tells the group how its job has ended. */
    record Result(StateJob job, ErrorCode error) implements GroupCommand.OfPart {
        @Override
        public GroupType type() {
            return GroupType.SHARE;
        }
    }
}
