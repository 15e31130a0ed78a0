package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionWrites;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.budget.StateBudget;

/** The means by which the coordinators of one shard read and write their logs. */
record ShardLogs(
        Shard shard,
        PartitionFailures failures,
        Burst burst,
        PartitionWrites writes,
        ColdReadGate coldReads,
        DiskWork diskThreads,
        StateBudget budget) {
    static ShardLogs of(ShardWiring wiring) {
        return new ShardLogs(
                wiring.shard(),
                wiring.failures(),
                wiring.burst(),
                wiring.writes(),
                wiring.coldReads(),
                wiring.diskThreads(),
                wiring.environment().budget());
    }
}
