package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 1 has lost the segment with the marker of an aborted transaction, and has no room for its repair yet. */
@Tag("full")
class LostMarkerTest {
    private static final long PRODUCER = 7;

    private final ScriptedPartition partition = new ScriptedPartition(1);

    @BeforeEach
    void loseTheMarker() {
        partition.configure("min.insync.replicas", "3");
        partition.append(partition.batch("key"));
        partition.append(partition.batch("key").producer(PRODUCER, (short) 0, 0).transactional());
        partition.fill(2);
        TransactionMarker abort = new TransactionMarker(false, 0);
        partition.append(new BatchBuilder()
                .producer(PRODUCER, (short) 0, -1)
                .transactional()
                .control()
                .append(partition.nowMs(), abort.key(), abort.value()));
        partition.fill(8);
        partition.restart(1, () -> partition.lose(1, 1));
        partition.blockRepairs(1);
        partition.cluster.run(1_000);
        assertThat(partition.log(1).health().isDamaged()).isTrue();
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void theAbortedRecordIsNotServedAsCommitted() {
        assertThat(Records.batches(partition.read(1, 0).records())).noneMatch(RecordBatch::isTransactional);

        partition.cluster.host(1).disk().heal();
        partition.awaitSound();

        assertThat(partition.read(1, 0).abortedTransactions()).hasSize(1);
    }

    @Test
    void compactionKeepsTheCommittedValue() {
        partition.configure("cleanup.policy", "compact");
        partition.await("a sound log is compacted", () -> !partition.offsets(2).contains(1L));
        partition.cluster.run(3_000);

        assertThat(partition.offsets(1)).contains(0L);
    }
}
