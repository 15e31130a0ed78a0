package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.segment.AbortedTransaction;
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

        DiskMeter.Cost cost = replica.meter.of(() -> replica.log().cuts().finish(task, replica.bed.nowMs));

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
}
