package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.Partition;
import io.ottla.wire.api.ErrorCode;
import java.util.OptionalInt;

/** Chooses the replica that a consumer should read from (KIP-392). Called on the partition's shard. */
@FunctionalInterface
interface ReplicaSelector {
    /** Lets all consumers read from the replica that they have asked, which is usually the leader. */
    ReplicaSelector LEADER = (partition, fetchOffset) -> Choice.HERE;

    /**
     * @param replica the broker to read from; empty if the consumer should stay, or gets an error
     * @param error the error for a consumer that can neither stay nor be redirected
     */
    record Choice(OptionalInt replica, ErrorCode error) {
        static final Choice HERE = new Choice(OptionalInt.empty(), ErrorCode.NONE);
        static final Choice NOT_LEADER = new Choice(OptionalInt.empty(), ErrorCode.NOT_LEADER_OR_FOLLOWER);

        static Choice of(int brokerId) {
            return new Choice(OptionalInt.of(brokerId), ErrorCode.NONE);
        }
    }

    Choice select(Partition partition, long fetchOffset);

    /** True if the records that this broker sends would come from another broker after an election. */
    default boolean followsLeader(Partition partition) {
        return partition.leadership().leads();
    }
}
