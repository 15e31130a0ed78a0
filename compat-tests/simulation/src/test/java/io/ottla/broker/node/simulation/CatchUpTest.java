package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 3 gets replicas whose history node 1 must read from a slow disk. A fetch brings two batches of a partition. */
@Tag("full")
class CatchUpTest {
    private static final String TOPIC = KeyedWriter.TOPIC;
    private static final int PARTITIONS = 12;
    private static final int LARGE = 120;
    private static final int READ_MS = 20;

    private final ScriptedPartition first = new ScriptedPartition(1, node -> "\nottla.scrub.interval.ms=86400000");
    private final SimulatedCluster cluster = first.cluster;
    private final List<ScriptedPartition> all =
            IntStream.range(0, PARTITIONS).mapToObj(first::sibling).toList();
    private final List<ScriptedPartition> others = all.subList(0, PARTITIONS - 1);
    private final ScriptedPartition last = all.getLast();

    @BeforeEach
    void create() {
        cluster.operator().deleteTopic(TOPIC);
        cluster.operator().createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "1"));
        cluster.run(1_000);
        assign(all, 1, 2);
        cluster.run(1_000);
        assign(all, 1, 2);
        cluster.run(1_000);
    }

    @AfterEach
    void close() {
        first.close();
    }

    private void assign(List<ScriptedPartition> partitions, Integer... nodes) {
        partitions.forEach(one -> cluster.operator().reassign(one.id(), List.of(nodes)));
    }

    private void write(ScriptedPartition one, int batches) {
        one.onLeader(log -> {
            int epoch = one.state().leaderEpoch();
            for (int i = 0; i < batches; i++) {
                ByteBuffer batch = one.batch("key " + i).build().putLong(0, log.stagedEndOffset());
                log.stage(
                        batch.putInt(RecordBatch.LENGTH_PREFIX_SIZE, epoch),
                        AppendOrigin.REPLICATION,
                        epoch,
                        one.nowMs());
            }
        });
    }

    private static boolean isCommitted(ScriptedPartition one) {
        return one.log(1).highWatermark() == one.log(1).logEndOffset();
    }

    private void writeHistory(int batchesOfLast, int readMs) {
        all.forEach(one -> write(one, one == last ? batchesOfLast : LARGE));
        first.await("all is committed", () -> all.stream().allMatch(CatchUpTest::isCommitted));
        all.forEach(one -> one.log(1).coldReads().distrust());
        all.forEach(one -> delayReads(one, readMs));
    }

    private void delayReads(ScriptedPartition one, int readMs) {
        new SickDisks(cluster)
                .delay(one.node(1), SimulatedDisk.Operation.READ, one.log(1).folder(), readMs);
    }

    private static boolean isInSync(ScriptedPartition one) {
        return one.state().isr().contains(3);
    }

    private void awaitInSync(List<ScriptedPartition> partitions) {
        first.await("they are in sync", () -> partitions.stream().allMatch(CatchUpTest::isInSync));
    }

    /** The replicas that have copied no more than a few fetches. */
    private long waiting() {
        return others.stream()
                .filter(one -> one.log(3).logEndOffset() < LARGE / 10)
                .count();
    }

    @Test
    void commitsDoNotWaitForHistory() {
        assign(List.of(last), 1, 2, 3);
        writeHistory(0, 10 * READ_MS);
        awaitInSync(List.of(last));
        assign(others, 1, 2, 3);
        for (int i = 0; i < 100; i++) {
            // This takes 30 ms.
            write(last, 1);
            assertThat(isCommitted(last)).as("record %d is committed", i).isTrue();
        }
        assertThat(others)
                .noneMatch(CatchUpTest::isInSync)
                .allMatch(one -> one.log(3).sizeBytes() > 0);
    }

    @Test
    void theReplicaWithTheFewestCopiesComesFirst() {
        assign(List.of(last), 1);
        writeHistory(LARGE, READ_MS);
        assign(others, 1, 2, 3);
        assign(List.of(last), 1, 3);
        first.await(
                "it is half done",
                () -> last.node(3).partition(last.id()) != null && last.log(3).logEndOffset() > LARGE / 2);
        assertThat(waiting()).isGreaterThanOrEqualTo(7);
        awaitInSync(all);
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 30})
    void aSmallReplicaOvertakesLargeOnes(int batches) {
        writeHistory(batches, 3 * READ_MS);
        assign(others, 1, 2, 3);
        cluster.run(500);
        assign(List.of(last), 1, 2, 3);
        awaitInSync(List.of(last));
        assertThat(others).noneMatch(CatchUpTest::isInSync);
        assertThat(waiting()).isGreaterThanOrEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void throttledReplicasTakeNoPlaces(String side) {
        writeHistory(2 * LARGE, READ_MS);
        String replicas = others.stream()
                .map(one -> one.id().partition() + (side.equals("leader") ? ":1" : ":3"))
                .collect(Collectors.joining(","));
        cluster.operator()
                .configure(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        side + ".replication.throttled.rate",
                        "4000");
        first.configure(side + ".replication.throttled.replicas", replicas);
        long beganMs = first.nowMs();
        assign(all, 1, 2, 3);
        awaitInSync(List.of(last));
        assertThat(others).noneMatch(CatchUpTest::isInSync);
        cluster.run(20_000);
        assertThat(others.stream().mapToLong(one -> one.log(3).sizeBytes()).sum())
                .isLessThan(4 * (first.nowMs() - beganMs) + 20_000);
    }
}
