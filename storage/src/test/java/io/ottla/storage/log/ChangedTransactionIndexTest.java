package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica rebuilds a transaction index that was lost or damaged, so that aborted records stay hidden. */
class ChangedTransactionIndexTest {
    private static final long PRODUCER = 7;

    private final LogTestBed bed = LogTestBed.simulated(1).open();

    @BeforeEach
    void abortOneTransaction() {
        bed.log.health().watch(() -> {});
        abort(0);
    }

    private void abort(int sequence) {
        copy(bed.builder("value")
                .producer(PRODUCER, (short) 0, sequence)
                .transactional()
                .build());
        copy(LogTestBed.marker(PRODUCER, (short) 0, false, bed.nowMs));
    }

    private void copy(ByteBuffer batch) {
        RecordBatch.at(batch, 0).stampBaseOffset(bed.log.logEndOffset());
        RecordBatch.at(batch, 0).stampLeaderEpoch(0);
        bed.stage(batch, AppendOrigin.REPLICATION);
        bed.log.write();
    }

    private RecoveredLog recover() {
        LogCheckpoint checkpoint = LogCheckpoint.NONE.withRecoveryPoint(bed.log.logEndOffset());
        RecoveryRequest request = new RecoveryRequest(
                LogTestBed.PARTITION,
                bed.folder,
                bed.config(),
                ProducerSettings.DEFAULTS,
                checkpoint,
                true,
                bed.nowMs,
                DroppedPages.NONE);
        ExpectedLog expected =
                new ExpectedLog(LogCondition.SOUND, 0, 0, Set.of(Kept.SEGMENT_LIST, Kept.COMPACTION_MARKS));
        return LogRecovery.recover(bed.disk, request, Optional.of(expected));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aChangedIndexIsRebuilt(boolean isRolled, boolean isDeleted) throws IOException {
        if (isRolled) {
            bed.log.roll(bed.nowMs);
        }
        bed.log.closing().close();
        Path index = bed.folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.TRANSACTION_INDEX));
        if (isDeleted) {
            bed.disk.delete(index);
        } else {
            bed.simulatedDisk().flipBit(index, 9 * Byte.SIZE);
        }

        bed.own(recover());

        assertThat(bed.log.abortedTransactions(0, 2)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void anIndexWithAnUnknownVersionIsRebuilt() throws IOException {
        bed.log.roll(bed.nowMs);
        bed.log.closing().close();
        Path index = bed.folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.TRANSACTION_INDEX));
        // An entry begins with its version.
        bed.simulatedDisk().flipBit(index, Byte.SIZE);

        bed.own(recover());

        assertThat(bed.log.abortedTransactions(0, 2)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void aPowerFailureBringsNoTruncatedEntryBack() {
        bed.log.roll(bed.nowMs);
        bed.flush();
        bed.log.truncateTo(1, bed.nowMs);
        copy(LogTestBed.marker(PRODUCER, (short) 0, true, bed.nowMs));
        bed.log.roll(bed.nowMs);
        bed.flush();
        SimulatedDisk running = bed.simulatedDisk();

        for (int failure = 0; failure < 20; failure++) {
            bed.disk = running.afterPowerLoss();
            bed.open(0, 2, false);

            assertThat(bed.log.abortedTransactions(0, 2)).isEmpty();
        }
    }

    @Test
    void aSoundIndexIsKeptOverAppendsAndTruncations() {
        bed.log.closing().close();
        bed.own(recover()).log.health().watch(() -> {});
        abort(1);
        bed.log.closing().close();
        RecoveredLog appended = recover();
        bed.own(appended).log.health().watch(() -> {});
        bed.log.truncateTo(2, bed.nowMs);
        bed.log.closing().close();

        assertThat(appended.files().unchanged()).isTrue();
        assertThat(recover().files().unchanged()).isTrue();
    }
}
