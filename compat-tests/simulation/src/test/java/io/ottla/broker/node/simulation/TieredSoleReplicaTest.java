package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.remote.Erasure;
import io.ottla.storage.remote.RemoteKeys;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.batch.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The only replica of a tiered partition has no leader that could tell it the log's start, or fill a hole. */
@Tag("full")
class TieredSoleReplicaTest {
    private static final int NODE = 3;

    private final ScriptedPartition partition = new ScriptedPartition(
            1, node -> "rsm.config.storage.s3.bucket.name=simulated\nremote.log.manager.task.interval.ms=500\n");
    private final SimulatedCluster cluster = partition.cluster;

    @BeforeEach
    void create() {
        partition.create(List.of(NODE));
    }

    @AfterEach
    void end() {
        partition.close();
    }

    private void upload(long endOffset) {
        partition.configure("remote.storage.enable", "true");
        partition.await("the uploads", () -> partition.log(NODE).tier().tieredOffset() == endOffset);
    }

    /** The log's start after the first turn in which the replica leads. */
    private long startAtLead() {
        PartitionId id = partition.id();
        List<Long> starts = new ArrayList<>();
        cluster.checks().alsoSee(node -> {
            Partition replica = node.partition(id);
            if (replica != null && replica.leadership().leads()) {
                starts.add(replica.log().logStartOffset());
            }
        });
        cluster.host(NODE).start();
        partition.await("the replica leads", () -> !starts.isEmpty());
        return starts.getFirst();
    }

    /** A leader that turned tiering off has deleted one segment when the disk is lost. A restore meets the same bucket. */
    @Test
    void anEmptyLogStartsAfterErasedSegments() {
        partition.fill(10);
        upload(9);
        var name = new RemotePartition(partition.id().topic(), partition.id().topicId(), 0);
        var erasure = new Erasure(partition.state().leaderEpoch(), 6);

        cluster.host(NODE).kill();
        new DiskFaults(cluster).empty(cluster.host(NODE));
        cluster.bucket().put(new RemoteKeys("").erasure(name, erasure), new SimulatedBucket.Content(new byte[0], 0));
        List.copyOf(cluster.bucket().below(KeyedWriter.TOPIC).keySet()).stream()
                .filter(key -> key.contains("/%020d-".formatted(0)))
                .forEach(cluster.bucket()::remove);

        assertThat(startAtLead()).isEqualTo(3);
    }

    /** The source still has the marker. One from this broker would take the offset of another record. */
    @Test
    void anEmptyMirrorLeavesOpenTransactionsToItsSource() {
        cluster.operator().deleteTopic(KeyedWriter.TOPIC);
        cluster.operator().createMirror(KeyedWriter.TOPIC, List.of(NODE), Map.of());
        cluster.run(1_000);
        partition.append(partition.batch("open").producer(7, (short) 0, 0).transactional());
        partition.fill(3);
        partition.append(partition.abort(7));
        upload(3);
        cluster.host(NODE).kill();
        new DiskFaults(cluster).empty(cluster.host(NODE));

        startAtLead();

        assertThat(partition.log(NODE).stagedEndOffset()).isEqualTo(3);
    }

    /** A power failure can take a segment, and leave the next. */
    @Test
    void consumersPassAHoleInTheBucket() {
        partition.fill(10);
        partition.restart(NODE, () -> partition.lose(NODE, 1));
        partition.configure("local.retention.bytes", "1");
        upload(9);
        partition.await("the disk is freed", () -> partition.log(NODE).tier().localStartOffset() == 9);

        assertThat(Records.batches(partition.read(NODE, 3).records()))
                .extracting(RecordBatch::baseOffset)
                .startsWith(6L);
    }
}
