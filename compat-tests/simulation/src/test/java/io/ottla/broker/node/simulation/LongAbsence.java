package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;

/**
 * Keeps a node away from a compacted topic until the others have removed a tombstone and the marker of a transaction.
 * The node must then agree with them.
 */
final class LongAbsence {
    private static final String DELETED = "deleted";
    private static final long PRODUCER = 1L << 40;

    private final SimulatedCluster cluster;
    private final ScriptedPartition partition;
    private final SimulatedHost absent;

    LongAbsence(ScriptedPartition partition, int node) {
        this.cluster = partition.cluster;
        this.partition = partition;
        this.absent = cluster.host(node);
    }

    /** Ends, freezes or restores the node, and may kill any node during its return. */
    static void strike(SimulatedCluster cluster, SimulatedHost host) {
        if (!cluster.plan().has(ClusterPlan.Trait.SHORT_TOPIC)) {
            cluster.createKeyed();
        }
        ScriptedPartition partition = new ScriptedPartition(cluster);
        LongAbsence absence = new LongAbsence(partition, host.id);
        absence.prepare();
        DiskFaults disks = new DiskFaults(cluster);
        disks.backUp(host);
        cluster.anyOf(List.<Runnable>of(
                        host::kill,
                        host::losePower,
                        () -> host.process().orElseThrow().pause(Integer.MAX_VALUE)))
                .run();
        if (cluster.random().nextBoolean()) {
            absence.compactWithoutIt();
        } else {
            absence.compactUntilHeld();
        }
        if (cluster.random().nextInt(4) == 0) {
            disks.restore(host);
        }
        host.heal();
        host.start();
        if (cluster.random().nextBoolean()) {
            cluster.run(cluster.random().nextInt(3_000));
            SimulatedHost killed = cluster.anyOf(cluster.hosts());
            killed.kill();
            killed.start();
        }
        absence.check();
    }

    /** Gives all replicas a key and an open transaction. */
    void prepare() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("retention.bytes", "-1");
        partition.awaitSound();
        partition.append(partition.batch(DELETED));
        partition.append(
                partition.batch("aborted").producer(PRODUCER, (short) 0, 0).transactional());
        cluster.run(1_000);
    }

    /** Deletes the key and aborts the transaction, and waits until the other nodes have no trace of that. */
    void compactWithoutIt() {
        delete();
        compactUntil("the tombstone and the marker are gone", host -> !hasTraces(host));
    }

    /** Like {@link #compactWithoutIt}, but ends when they would be gone if no replica lacked them. */
    void compactUntilHeld() {
        delete();
        long dueMs = partition.nowMs() + 6_000;
        compactUntil("the tombstone and the marker are overdue", host -> partition.nowMs() > dueMs);
    }

    private void delete() {
        partition.await(
                "the node is out of sync", () -> !partition.state().isr().contains(absent.id));
        partition.append(partition.tombstone(DELETED));
        partition.append(partition.abort(PRODUCER));
    }

    /** Writes until all other nodes meet the condition. */
    void compactUntil(String what, Predicate<SimulatedHost> condition) {
        partition.await(what, () -> {
            for (int i = 0; i < 4; i++) {
                partition.append(partition.batch("filler"));
            }
            cluster.run(1_000);
            return cluster.hosts().stream().filter(host -> host != absent).allMatch(condition);
        });
    }

    boolean hasTraces(SimulatedHost host) {
        return partition.segments(host.id).stream()
                .flatMap(segment -> host.files().batches(segment).stream())
                .filter(batch -> batch.recordCount() > 0)
                .anyMatch(batch -> batch.producerId() == PRODUCER
                        || KeyedWriter.keyOf(batch).equals(DELETED));
    }

    /** Waits until the node is back in sync, and checks all replicas. */
    void check() {
        partition.awaitSound();
        for (int node : ScriptedPartition.ALL) {
            assertThat(partition.keys(node)).as("the keys of node " + node).doesNotContain(DELETED);
            assertThat(partition.log(node).lastStableOffset())
                    .as("the last stable offset of node " + node)
                    .isEqualTo(partition.log(node).highWatermark());
        }
    }
}
