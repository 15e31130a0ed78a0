package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.util.List;

/**
 * Accidents that leave one node alone with the newest records. Each returns the time until writes must go on.
 *
 * @param hosts the three nodes in random order
 */
record LoneHolders(SimulatedCluster cluster, DiskFaults disks, List<SimulatedHost> hosts) {
    private static final int WRITES_MS = 20_000;

    /** The leader must find its damage, and the followers must report their logs. */
    private static final int REPLACEMENT_MS = 45_000;

    /** A voter that has missed changes meets one whose disk is rolled back. The two must wait for the third. */
    int rollBackVoter() {
        hosts.get(0).kill();
        cluster.runUntil(
                "writes go on without a node", WRITES_MS, cluster.clients().progress(SimulatedWriter.class));
        hosts.forEach(SimulatedHost::kill);
        disks.restore(hosts.get(1));
        hosts.subList(0, 2).forEach(SimulatedHost::start);
        cluster.run(cluster.random().nextInt(WRITES_MS));
        hosts.get(2).start();
        return WRITES_MS;
    }

    /** An idle partition shrinks to one replica, which then loses power. The move must have flushed all its records. */
    int losePowerAfterMove() {
        CommittedRecords records = cluster.checks().all().getFirst();
        SimulatedHost last = hosts.stream()
                .filter(host -> !cluster.plan().passesForKafka(host.id))
                .findFirst()
                .orElseThrow();
        cluster.clients().stopWriting();
        cluster.run(cluster.plan().pace().requestTimeoutMs);
        long endOffset = records.end();
        moveTo(records.id, List.of(last.id));
        records.accepted.flushed(last, endOffset);
        last.losePower();
        last.start();
        moveTo(records.id, cluster.brokers());
        cluster.clients().resumeWriting();
        return WRITES_MS;
    }

    private void moveTo(PartitionId id, List<Integer> replicas) {
        cluster.runUntil(id + " has moved to " + replicas, WRITES_MS, () -> {
            cluster.operator().reassign(id, replicas);
            return cluster.metadata().of(id).replicas().toList().equals(replicas);
        });
    }

    /** A leader appends batches that no follower copies, and returns with damage in the first of them. */
    int damageUncommitted() {
        CommittedRecords records = cluster.checks().all().getFirst();
        SimulatedHost leader = cluster.host(cluster.metadata().of(records.id).leader());
        hosts.stream().filter(host -> host != leader).forEach(SimulatedHost::kill);
        cluster.run(cluster.plan().pace().requestTimeoutMs);
        leader.kill();
        long copiedOffset = hosts.stream()
                .filter(host -> host != leader)
                .flatMap(records.files::batchesOn)
                .mapToLong(RecordBatch::nextOffset)
                .reduce(records.end(), Math::max);
        disks.damageBatch(leader, records, copiedOffset);
        hosts.forEach(SimulatedHost::start);
        return REPLACEMENT_MS;
    }
}
