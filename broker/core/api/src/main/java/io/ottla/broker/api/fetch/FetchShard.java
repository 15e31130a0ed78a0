package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.log.environment.LogEnvironment;

/** What fetches use of one shard. Owned by that shard. */
record FetchShard(
        PartitionTable table,
        PartitionFailures failures,
        ColdReadGate coldReads,
        ReplicatedPartitions replicated,
        ProgressWaits waits,
        FolderPaces paces,
        LogEnvironment environment,
        ColdLoads loads) {
    static FetchShard of(ShardWiring wiring) {
        return new FetchShard(
                wiring.table(),
                wiring.failures(),
                wiring.coldReads(),
                wiring.replicated(),
                wiring.waits(),
                wiring.paces(),
                wiring.environment(),
                new ColdLoads(wiring.waits()));
    }

    /** Probes the disk, so a follower that is asked for the first time does not take writes yet. */
    Fitness fitnessOf(Partition follower, long nowMs) {
        return Fitness.of(follower, coldReads.sources(), paces.probe(follower, environment.disk()), nowMs);
    }
}
