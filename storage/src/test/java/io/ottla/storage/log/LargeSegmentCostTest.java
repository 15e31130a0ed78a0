package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log's thread reads no more of a large segment than of one with a tenth of its size. */
class LargeSegmentCostTest {
    private final MeteredLog replica = new MeteredLog();

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void aCutAfterARestartLeavesTheReplayToItsTask(int batches) {
        replica.copy(replica.bed
                .builder("open")
                .producer(1, (short) 0, 0)
                .transactional()
                .build());
        replica.addBatches(batches);
        ProducerSnapshot before = replica.log().producers().snapshot();
        replica.addBatches(3);
        replica.restart();
        CutTask task = replica.log().cuts().begin(batches + 1, CutFile.Reason.DIVERGED, replica.bed.nowMs);
        task.run(replica.bed.disk);

        DiskMeter.Cost cost = replica.meter.of(() -> {
            replica.log().cuts().finish(task, replica.bed.nowMs);
            replica.log().cuts().complete();
        });

        assertThat(cost.readBytes()).isLessThan(400_000);
        assertThat(replica.log().producers().snapshot()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void aWriteToAFullDiskIsUndoneWithoutAReplay(int batches) {
        replica.addBatches(batches);
        ProducerSnapshot before = replica.log().producers().snapshot();
        replica.disk.fillUp();

        DiskMeter.Cost cost = replica.meter.of(
                () -> assertThatThrownBy(() -> replica.addBatches(1)).isInstanceOf(Shortage.class));

        assertThat(cost.readBytes()).isLessThan(50_000);
        assertThat(replica.log().producers().snapshot()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void aFetchReadsOnlyItsPartOfTheAbortedTransactions(int transactions) {
        for (int i = 0; i < transactions; i++) {
            replica.abortTransaction();
        }
        for (long offset = 0; offset < 2L * transactions; offset += 37) {
            long from = offset;
            DiskMeter.Cost cost =
                    replica.meter.of(() -> assertThat(replica.log().abortedTransactions(from, from + 1))
                            .extracting(AbortedTransaction::firstOffset)
                            .containsExactly(from / 2 * 2));

            assertThat(cost.readBytes()).isLessThan(20_000);
        }
    }

    @Test
    void theReplayOfACutKeepsAllBatchesThatAProducerMayRepeat() {
        replica.copy(batchOfProducer(0));
        replica.addBatches(5_000);
        replica.copy(batchOfProducer(1));
        cutNextBatch();
        assertThat(replica.bed.stage(batchOfProducer(0))).isInstanceOf(StageResult.Duplicate.class);
    }

    @Test
    void theReplayOfACutKeepsTransactionsWhoseMarkersAreNotReplicated() {
        replica.addBatches(1_000);
        replica.abortTransaction();
        cutNextBatch();
        assertThat(replica.log().producers().firstUnstableOffset()).hasValue(1_000);
    }

    @Test
    void aCutWithAWrongClockCostsLaterCutsNoProducers() {
        long nowMs = replica.bed.nowMs;
        replica.addBatches(1_000);
        replica.bed.nowMs += 2 * 86_400_000;
        cutNextBatch();
        replica.bed.nowMs = nowMs;
        for (int id = 100; id < 1_100; id++) {
            replica.copy(replica.bed.builder("v").producer(id, (short) 0, 0).build());
        }
        int producers = replica.log().producers().producerCount();
        cutNextBatch();
        assertThat(replica.log().producers().producerCount()).isEqualTo(producers);
    }

    private ByteBuffer batchOfProducer(int sequence) {
        return replica.bed.builder("v").producer(99, (short) 0, sequence).build();
    }

    private void cutNextBatch() {
        long offset = replica.log().logEndOffset();
        replica.addBatches(1);
        replica.restart();
        CutTask task = replica.log().cuts().begin(offset, CutFile.Reason.DIVERGED, replica.bed.nowMs);
        assertThat(task.replay()).isPresent();
        task.run(replica.bed.disk);
        replica.log().cuts().finish(task, replica.bed.nowMs);
        replica.log().cuts().complete();
    }
}
