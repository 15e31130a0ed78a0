package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.DiskMeter;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start reads a hundredth of a log at most, apart from the segments that may be unflushed. */
class StartCostTest {
    private final MeteredLog replica = new MeteredLog();

    @ParameterizedTest
    @ValueSource(ints = {2, 20})
    void aCopyOfACompactedLogIsNotRead(int segments) {
        replica.bed.with("cleanup.policy", "compact");
        replica.bed.stage(replica.bed.replicated(500, 0, "first"), AppendOrigin.REPLICATION);
        replica.log().write();
        fill(segments);

        assertSmall(replica.restart());
        assertThat(replica.log().epochs().entries()).containsExactly(new EpochEntry(0, 500));
    }

    @Test
    void batchesFromBeforeTheFirstEpochAreNotRead() {
        replica.leaderEpoch = RecordBatch.NO_LEADER_EPOCH;
        fill(4);
        assertSmall(replica.restart());

        replica.leaderEpoch = 3;
        fill(1);
        assertSmall(replica.restart());
    }

    /** Kafka keeps no list, and its smallest segments have a megabyte. */
    @Test
    void aFolderWithManyEpochsAndNoListIsNotRead() {
        for (; replica.leaderEpoch < 5; replica.leaderEpoch++) {
            fill(1);
        }
        assertThat(replica.bed.names()).doesNotContain(SegmentFileName.LIST);

        assertSmall(replica.restart());
    }

    @Test
    void aKillThatBringsDeletedRecordsBackReadsOnlyThese() {
        replica.addBatches(3);
        replica.leaderEpoch = 1;
        fill(10);
        replica.addSegment();
        List<EpochEntry> epochs = replica.log().epochs().entries();
        replica.log().updateHighWatermark(4);
        replica.log().advanceLogStartOffset(4);
        replica.bed.flush();

        assertSmall(replica.start(false));
        assertThat(replica.log().epochs().entries()).isEqualTo(epochs);
    }

    @Test
    void aLostSnapshotCostsOneStart() throws IOException {
        fill(2);
        replica.log().closing().close();
        String name = SegmentFileName.of(replica.log().logEndOffset(), SegmentFileName.Kind.PRODUCER_SNAPSHOT);
        replica.bed.disk.delete(replica.bed.folder.resolve(name));
        replica.start(true);

        assertSmall(replica.restart());
    }

    private void fill(int segments) {
        for (int i = 0; i < segments; i++) {
            replica.log().roll(replica.bed.nowMs);
            replica.addBatches(1_000);
        }
    }

    private void assertSmall(DiskMeter.Cost start) {
        assertThat(start.readBytes()).isLessThan(replica.log().sizeBytes() / 100);
    }
}
