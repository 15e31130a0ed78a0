package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.Partition;
import java.util.OptionalInt;

/** Chooses the replica that a consumer should read from (KIP-392). Called on the partition's shard. */
@FunctionalInterface
interface ReplicaSelector {
    /** Lets all consumers read from the leader. */
    ReplicaSelector LEADER = (partition, fetchOffset) -> OptionalInt.empty();

    /** The broker id of the follower to read from. Empty if the consumer should read from this broker. */
    OptionalInt select(Partition partition, long fetchOffset);
}
