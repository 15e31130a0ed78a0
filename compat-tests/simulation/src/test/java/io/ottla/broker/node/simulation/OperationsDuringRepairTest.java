package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchCursor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator changes a partition at any moment of a repair, or while it is healthy. */
@Tag("long")
class OperationsDuringRepairTest {
    /** Four minutes back, or a month forward. The simulated time is too close to 1970 for more. */
    private static final List<Long> SET_BACK_MS = List.of(240_000L, -30 * 24 * 3_600_000L);

    private ScriptedPartition partition;

    private List<Runnable> operations(int node) {
        SimulatedCluster cluster = partition.cluster;
        return List.of(
                () -> partition.configure("retention.bytes", "3000"),
                () -> partition.onLeader(
                        log -> log.advanceLogStartOffset(cluster.random().nextLong(log.logEndOffset() + 1))),
                () -> partition.create(ScriptedPartition.ALL),
                () -> {
                    List<Integer> others = ScriptedPartition.ALL.stream()
                            .filter(id -> id != node)
                            .toList();
                    cluster.operator()
                            .reassign(
                                    partition.id(),
                                    others.subList(0, 1 + cluster.random().nextInt(2)));
                    cluster.run(cluster.random().nextInt(500));
                    cluster.operator().reassign(partition.id(), ScriptedPartition.ALL);
                    cluster.run(1_000);
                },
                () -> partition.move(node),
                () -> partition.configure(
                        "cleanup.policy", cluster.anyOf(List.of("compact", "delete", "compact,delete"))),
                () -> partition.node(node).setClockBack(cluster.anyOf(SET_BACK_MS)),
                () -> partition.restart(node, () -> {}));
    }

    private void operate(int node) {
        partition.cluster.run(partition.cluster.random().nextInt(2_500));
        partition.cluster.anyOf(operations(node)).run();
        partition.fill(2);
    }

    private void inClusters(Seeds seeds, Consumer<Integer> test) {
        seeds.forEach(seed -> {
            try (ScriptedPartition founded = new ScriptedPartition(seed)) {
                partition = founded;
                test.accept(partition.cluster.anyOf(ScriptedPartition.ALL));
            }
        });
    }

    /** Also finds the batches after a damaged one. Damage below a log's start needs no repair, and so may stay. */
    private List<Long> intactOffsets(int node) {
        List<Long> offsets = new ArrayList<>();
        for (Path segment : partition.segments(node)) {
            BatchCursor batches = new BatchCursor(partition.files(node).content(segment));
            while (batches.advance()) {
                if (batches.batch().isCrcValid() && batches.batch().recordCount() > 0) {
                    offsets.add(batches.batch().baseOffset());
                }
            }
        }
        return offsets;
    }

    @Test
    @Seeded(60)
    void allReplicasEndWithAllRecords(Seeds seeds) {
        inClusters(seeds, node -> {
            partition.fill(13);
            int segment = partition.cluster.random().nextInt(4);
            if (partition.cluster.random().nextBoolean()) {
                partition.flip(node, segment);
            } else {
                partition.lose(node, segment);
            }
            partition.awaitDamage(node);
            operate(node);
            operate(node);
            partition.awaitSound();
            partition.cluster.run(1_000);

            for (int replica : ScriptedPartition.ALL) {
                long start = partition.log(replica).logStartOffset();
                assertThat(intactOffsets(replica))
                        .filteredOn(offset -> offset >= start)
                        .hasSize((int) (partition.log(node).logEndOffset() - start));
            }
        });
    }

    @Test
    @Seeded(20)
    void noDamageIsFoundInHealthyLogs(Seeds seeds) {
        inClusters(seeds, node -> {
            partition.create(List.of(node));
            partition.configure("cleanup.policy", "compact");
            for (int round = 0; round < 4; round++) {
                for (int i = 0; i < 8; i++) {
                    partition.append(partition.batch("key"));
                }
                partition.cluster.run(2_000);
                partition.cluster.operator().reassign(partition.id(), ScriptedPartition.ALL);
                partition.awaitSound();
                operate(node);
                int killed = partition.cluster.anyOf(ScriptedPartition.ALL);
                partition.cluster.host(killed).kill();
                partition.start(killed);
                assertThat(partition.log(killed).health().damage()).isEmpty();
            }
        });
    }

    @Test
    @Seeded(3)
    void aDeletedKeyStaysDeleted(Seeds seeds) {
        inClusters(seeds, node -> {
            partition.configure("min.insync.replicas", "3");
            partition.append(partition.batch("key"));
            partition.fill(3);
            partition.append(new BatchBuilder().append(partition.nowMs(), Records.bytes("key"), null));
            partition.fill(6);
            partition.restart(node, () -> partition.lose(node, 1));
            partition.configure("delete.retention.ms", "100");
            partition.configure("cleanup.policy", "compact");
            partition.await("the tombstone is gone", () -> {
                partition.fill(1);
                return ScriptedPartition.ALL.stream()
                        .noneMatch(one -> partition.offsets(one).contains(4L));
            });

            partition.configure("min.insync.replicas", "2");
            partition.awaitSound();

            assertThat(partition.offsets(node)).startsWith(1L, 2L, 3L, 5L);
        });
    }
}
