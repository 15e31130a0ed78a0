package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests lists of segments as a kill has left them. The samples are never made anew. */
class StoredSegmentListTest {
    private static final int START_OFFSET = 2;
    private static final int END_OFFSET = 262;
    private static final long PRODUCER = 7;

    private final LogTestBed bed = LogTestBed.simulated(1);

    /** Writes the sample with appended changes to the given file: rolls, a deletion, a swap and a truncation. */
    public static void main(String[] arguments) throws IOException {
        LogTestBed bed =
                LogTestBed.simulated(1).with("cleanup.policy", "compact").open();
        bed.log.health().watch(() -> {});
        addSegments(4, bed);
        bed.log.updateHighWatermark(1);
        bed.log.advanceLogStartOffset(1);
        bed.log.retention().apply(bed.nowMs);
        bed.compact();
        bed.log.roll(bed.nowMs);
        ByteBuffer aborted = bed.keyed("key", "aborted")
                .producer(PRODUCER, (short) 0, 0)
                .transactional()
                .build();
        for (ByteBuffer batch : List.of(aborted, LogTestBed.marker(PRODUCER, (short) 0, false, bed.nowMs))) {
            RecordBatch.at(batch, 0).stampBaseOffset(bed.log.logEndOffset());
            RecordBatch.at(batch, 0).stampLeaderEpoch(0);
            bed.stage(batch, AppendOrigin.REPLICATION);
            bed.log.write();
        }
        addSegments(3, bed);
        bed.log.truncateTo(7, bed.nowMs);
        bed.flush();
        bed.deletions.takeAll().forEach(deletion -> deletion.run(bed.disk));
        SampleFiles.pack(bed.disk, List.of(bed.folder), "", Path.of(arguments[0]));
    }

    private static void addSegments(int count, LogTestBed bed) {
        for (int i = 0; i < count; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
    }

    @Test
    void appendedChangesLeadToTheSegmentsOfTheFolder() throws IOException {
        SampleFiles.unpack("segment-list-appended.zip", bed.disk);

        RecoveredLog found = bed.with("cleanup.policy", "compact").recoverReplica(7, false);

        assertThat(found.health().condition()).isEqualTo(LogCondition.SOUND);
        assertThat(bed.own(found).readAll(1)).containsOnlyKeys(2L, 3L, 4L, 5L, 6L);
    }

    /** In a compacted log, only the list shows any of these faults. */
    @Test
    void appendedChangesShowALostSegmentAnOldOneAndALostTransactionIndex() throws IOException {
        SampleFiles.unpack("segment-list-appended.zip", bed.disk);
        bed.disk.rename(file(3, Kind.LOG), file(2, Kind.LOG));
        bed.disk.delete(file(3, Kind.OFFSET_INDEX));
        bed.disk.delete(file(3, Kind.TIME_INDEX));
        bed.disk.delete(file(4, Kind.TRANSACTION_INDEX));

        RecoveredLog found = bed.with("cleanup.policy", "compact").recoverReplica(7, false);

        assertThat(found.health().damage()).containsExactly(new OffsetRange(3, 4));
        assertThat(bed.names()).anyMatch(name -> name.startsWith(SegmentFileName.of(2, Kind.LOG) + CutRecords.MARK));
        assertThat(bed.own(found).log.abortedTransactions(4, 6))
                .map(AbortedTransaction::producerId)
                .containsExactly(PRODUCER);
    }

    private Path file(long baseOffset, Kind kind) {
        return bed.folder.resolve(SegmentFileName.of(baseOffset, kind));
    }

    /** Writes a segment for each offset, and removes some at both ends. */
    private static void fill(LogTestBed bed) {
        addSegments(END_OFFSET + 2, bed);
        bed.log.updateHighWatermark(START_OFFSET);
        bed.log.advanceLogStartOffset(START_OFFSET);
        bed.log.retention().apply(bed.nowMs);
        bed.log.truncateTo(END_OFFSET, bed.nowMs);
        bed.log.write();
        bed.flush();
    }

    /** That sample has only a list and its file of changes, so the test writes the same segments again. */
    @Test
    void aLongListOfRelease120ShowsASegmentThatIsLostWithItsIndexes() throws IOException {
        // A log without other replicas writes no list of its own.
        fill(bed.open());
        bed.disk = bed.simulatedDisk().afterKill();
        SampleFiles.unpack("segment-list-1.2.0.zip", bed.disk);
        for (Kind kind : Kind.values()) {
            bed.disk.delete(file(100, kind));
        }

        RecoveredLog found = bed.with("cleanup.policy", "compact").recoverReplica(END_OFFSET, false);

        assertThat(found.logEndOffset()).isEqualTo(END_OFFSET);
        assertThat(found.health().damage()).containsExactly(new OffsetRange(100, 101));
        assertThat(bed.names()).doesNotContain("segment-list-changes");
    }
}
