package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.follow.TrialReads;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWrites;

/** The parts of the broker through which the replicas of one shard act. Used on that shard. */
record RepairTools(
        PartitionService service, PartitionTable table, ShardFollower follower, TrialReads reads, RepairNews news) {
    PartitionFailures failures() {
        return table.failures();
    }

    PartitionWrites writes() {
        return table.writes();
    }

    ColdReadGate coldReads() {
        return table.coldReads();
    }
}
