package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A replica had the offsets 0 to 3 in epoch 1, and was truncated to offset 1. It now has the offsets 1 to 4 in epoch 4.
 * Both times, a segment began at offset 2.
 */
class SegmentFromBeforeTruncationTest {
    private final LogTestBed bed = LogTestBed.simulated(1).open();
    private final Path second = bed.folder.resolve(SegmentFileName.of(2, Kind.LOG));
    private ByteBuffer old;

    @BeforeEach
    void writeTwice() throws IOException {
        bed.log.health().watch(() -> {});
        append(1, 2);
        bed.log.roll(bed.nowMs);
        append(1, 2);
        old = AtomicFile.read(bed.disk, second).orElseThrow();
        bed.log.truncateTo(1, bed.nowMs);
        append(4, 1);
        bed.log.roll(bed.nowMs);
        append(4, 3);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "6, false", "6, true"})
    void anOldClosedSegmentCountsAsLost(long recoveryPoint, boolean isStopped) throws IOException {
        bed.log.roll(bed.nowMs);
        append(4, 1);
        endWith(old, isStopped);

        RecoveredLog found = bed.recoverReplica(recoveryPoint, isStopped);

        assertThat(found.health().damage()).containsExactly(new OffsetRange(2, 5));
        assertThat(found.logEndOffset()).isEqualTo(6);
        assertThat(found.epochs().epochForOffset(2)).hasValue(4);
        assertThat(bed.names()).anyMatch(name -> name.startsWith(second.getFileName() + CutRecords.MARK));
    }

    @Test
    void anOldLastSegmentEndsTheLog() throws IOException {
        endWith(old, false);

        RecoveredLog found = bed.recoverReplica(5, false);

        assertThat(found.logEndOffset()).isEqualTo(2);
        assertThat(found.health().trust()).isEqualTo(LogTrust.SHORT);
    }

    @Test
    void anOldLastSegmentThatIsTooLongEndsTheLogAfterAStop() throws IOException {
        bed.log.truncateTo(3, bed.nowMs);
        endWith(old, true);

        RecoveredLog found = bed.recoverReplica(3, true);

        assertThat(found.logEndOffset()).isEqualTo(2);
        assertThat(found.health().trust()).isEqualTo(LogTrust.SHORT);
    }

    @Test
    void aSegmentThatHasOnlyLostItsEndStays() throws IOException {
        endWith(AtomicFile.read(bed.disk, second).orElseThrow().limit(old.remaining()), false);

        assertThat(bed.recoverReplica(5, false).logEndOffset()).isEqualTo(4);
    }

    @Test
    void epochsMayBeginAgainInALogFromAnotherCluster() throws IOException {
        bed.log.truncateTo(2, bed.nowMs);
        bed.log.roll(bed.nowMs);
        append(1, 3);
        endWith(old, false);

        assertThat(bed.recoverReplica(5, false).logEndOffset()).isEqualTo(4);
    }

    private void append(int epoch, int count) {
        for (int i = 0; i < count; i++) {
            ByteBuffer batch = bed.replicated(bed.log.logEndOffset(), epoch, "value");
            bed.log.stage(batch, AppendOrigin.REPLICATION, epoch, bed.nowMs);
            bed.log.write();
        }
    }

    /** Ends the broker, and replaces the second segment's file. */
    private void endWith(ByteBuffer content, boolean isStopped) throws IOException {
        bed.flush();
        if (isStopped) {
            bed.log.closing().close();
        }
        bed.disk = bed.simulatedDisk().afterKill();
        AtomicFile.replace(bed.disk, second, content);
    }
}
