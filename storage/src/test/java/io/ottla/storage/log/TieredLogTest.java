package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.Leftovers;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.CheckedSegment;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a log whose first records are in the bucket only. */
class TieredLogTest {
    private static final long PRODUCER = 7;
    private static final short EPOCH = 0;

    private final LogTestBed bed = filled(1);

    private static LogTestBed tiered(long seed) {
        return LogTestBed.simulated(seed)
                .with("remote.storage.enable", true)
                .with("local.retention.bytes", 1)
                .open();
    }

    /** Five segments of one batch, each in an epoch of its own. A transaction begins at offset 1 and is aborted at 3. */
    private static LogTestBed filled(long seed) {
        LogTestBed bed = tiered(seed);
        List<ByteBuffer> batches = List.of(
                bed.batch("a"),
                bed.builder("b").producer(PRODUCER, EPOCH, 0).transactional().build(),
                bed.batch("c"),
                LogTestBed.marker(PRODUCER, EPOCH, false, bed.nowMs),
                bed.batch("e"));
        for (int i = 0; i < batches.size(); i++) {
            bed.log.roll(bed.nowMs);
            RecordBatch.at(batches.get(i), 0).stampBaseOffset(i);
            RecordBatch.at(batches.get(i), 0).stampLeaderEpoch(i);
            bed.stage(batches.get(i), AppendOrigin.REPLICATION);
            bed.log.write();
        }
        bed.flush();
        bed.log.updateHighWatermark(5);
        return bed;
    }

    private void freeDiskUpTo(long tieredOffset) {
        bed.log.tier().setTieredOffset(tieredOffset);
        bed.log.retention().apply(bed.nowMs);
    }

    private void startAfterKill() {
        bed.log.closing().abandon();
        bed.open(0, 0, false);
    }

    private void assertStarts(long logStartOffset, long localStartOffset) {
        assertThat(List.of(bed.log.logStartOffset(), bed.log.tier().localStartOffset()))
                .containsExactly(logStartOffset, localStartOffset);
    }

    private void overwrite(long baseOffset, SegmentFileName.Kind kind, int position) throws IOException {
        try (DiskFile file = bed.disk.open(bed.folder.resolve(SegmentFileName.of(baseOffset, kind)), Disk.Mode.WRITE)) {
            file.write(position, ByteBuffer.wrap(new byte[] {0x55}));
        }
    }

    @Test
    void onlyUploadedSegmentsGoAndTheStartStays() {
        bed.log.configure(bed.with("retention.bytes", 1).config());
        freeDiskUpTo(LogTier.UNKNOWN);
        assertStarts(0, 0);
        freeDiskUpTo(2);
        assertStarts(0, 2);
        bed.restart();
        assertStarts(0, 2);
        assertThat(bed.log.epochs().at(0)).hasValue(0);
        assertThat(bed.log.updateHighWatermark(0)).isEqualTo(2);
    }

    @Test
    void aKillKeepsAStartThatTheCheckpointLacks() {
        bed.log.advanceLogStartOffset(1);
        freeDiskUpTo(3);
        startAfterKill();
        assertStarts(1, 3);
    }

    @Test
    void aFullDiskLeavesTheEarlierStartMarked() {
        bed.log.advanceLogStartOffset(1);
        freeDiskUpTo(3);
        bed.simulatedDisk().fillUp();
        bed.log.advanceLogStartOffset(2);
        bed.log.write();
        bed.simulatedDisk().limitSpace(Long.MAX_VALUE);
        startAfterKill();
        assertStarts(1, 3);
    }

    @Test
    void aStopDoesNotOverwriteTheOnlySnapshot() {
        bed.log.roll(bed.nowMs);
        bed.flush();
        bed.log.configure(bed.with("local.retention.bytes", 0).config());
        freeDiskUpTo(5);
        assertStarts(0, 5);
        failOn(SimulatedDisk.Operation.WRITE, ".snapshot");
        bed.restart();
        assertThat(bed.log.producers().snapshot().entries()).hasSize(1);
    }

    @Test
    void aLogThatHasFailedWithoutSegmentsStillTellsItsStarts() {
        failOn(SimulatedDisk.Operation.CREATE, ".log");
        assertThatThrownBy(() -> bed.log.truncateFullyAndStartAt(9, bed.nowMs)).isInstanceOf(StorageFailure.class);
        assertStarts(9, 9);
    }

    private void failOn(SimulatedDisk.Operation failing, String ending) {
        bed.simulatedDisk()
                .inject((operation, path) ->
                        operation == failing && path.toString().endsWith(ending)
                                ? Optional.of(new IOException("the disk has failed"))
                                : Optional.empty());
    }

    @Test
    void aDamagedSnapshotIsRebuiltBeforeItsRecordsGo() throws IOException {
        overwrite(3, SegmentFileName.Kind.PRODUCER_SNAPSHOT, 12);
        freeDiskUpTo(3);
        startAfterKill();
        assertThat(bed.log.abortedTransactions(0, 5)).containsExactly(new AbortedTransaction(PRODUCER, 1, 3, 4));
    }

    @Test
    void aDamagedFirstSnapshotLosesNoAbortedTransaction() throws IOException {
        freeDiskUpTo(2);
        overwrite(2, SegmentFileName.Kind.PRODUCER_SNAPSHOT, 12);
        overwrite(3, SegmentFileName.Kind.PRODUCER_SNAPSHOT, 12);
        startAfterKill();
        assertThat(bed.log.abortedTransactions(0, 5)).containsExactly(new AbortedTransaction(PRODUCER, 1, 3, 4));
        bed.log.updateHighWatermark(5);
        assertThat(bed.log.lastStableOffset()).isEqualTo(5);
    }

    @Test
    void aFullDiskPutsOffANewPast() {
        freeDiskUpTo(3);
        LogPast past = bed.log.tier().past().orElseThrow();
        LogTestBed follower = tiered(2);
        follower.append("a");
        follower.simulatedDisk().fillUp();
        assertThatThrownBy(() -> follower.log.continueAfter(past, bed.nowMs)).isInstanceOf(Shortage.class);
        assertThat(follower.log.logEndOffset()).isEqualTo(1);
        follower.simulatedDisk().leaveRoomFor(past.sizeBytes());
        follower.log.continueAfter(past, bed.nowMs);
        assertThat(follower.log.tier().past()).contains(past);
    }

    @Test
    void turningTieringOffMovesTheStartToTheDisk() {
        freeDiskUpTo(2);
        bed.log.configure(bed.with("remote.storage.enable", false).config());
        assertStarts(2, 2);
    }

    @Test
    void withoutUploadsTheWholeRetentionDeletesRecords() {
        bed.log.configure(bed.with("remote.log.copy.disable", true)
                .with("retention.bytes", 1)
                .config());
        freeDiskUpTo(LogTier.UNKNOWN);
        assertStarts(4, 4);
    }

    @Test
    void aTruncationIntoTheBucketKeepsTheStart() {
        freeDiskUpTo(3);
        bed.log.truncateTo(2, bed.nowMs);
        assertStarts(0, 0);
        assertThat(bed.log.tier().tieredOffset()).isEqualTo(LogTier.UNKNOWN);
    }

    @Test
    void aDamagedTailFromTheFirstSegmentOnKeepsTheStart() {
        freeDiskUpTo(3);
        bed.log.health().noteDamage(3, 4);
        assertThat(bed.log.firstStoredOffset()).isZero();
        CutTask cut = bed.log.cuts().begin(3, CutFile.Reason.REPAIR, bed.nowMs);
        cut.run(bed.disk);
        bed.log.cuts().finish(cut, bed.nowMs);
        bed.log.cuts().complete();
        assertStarts(0, 0);
    }

    @Test
    void aDamagedSegmentGoesOnceTheBucketHasItsRecords() {
        bed.log.configure(bed.with("local.retention.bytes", -2).config());
        bed.log.health().noteDamage(1, 2);
        assertThat(bed.log.tier().upload(1)).isEmpty();
        freeDiskUpTo(1);
        assertStarts(0, 0);
        freeDiskUpTo(4);
        assertStarts(0, 2);
        assertThat(bed.log.health().isDamaged()).isFalse();
    }

    @Test
    void anIdleSegmentIsClosedAfterSegmentMs() {
        bed.log.configure(bed.with("segment.ms", 1000).config());
        bed.log.retention().apply(bed.nowMs + 1000);
        assertThat(bed.log.tier().closedFrom(4)).isEmpty();
        bed.log.retention().apply(bed.nowMs + 1001);
        assertThat(bed.log.tier().closedFrom(4)).hasSize(1);
    }

    @Test
    void anUploadWaitsForTheFlushAndTheCommit() {
        startAfterKill();
        bed.log.updateHighWatermark(3);
        assertThat(bed.log.tier().upload(0)).isEmpty();
        FlushTask flush = bed.log.flushes().due(bed.nowMs).orElseThrow();
        flush.run();
        bed.log.flushes().complete(flush);
        assertThat(bed.log.tier().upload(0)).isPresent();
        assertThat(bed.log.tier().upload(3)).isEmpty();
    }

    @Test
    void anUploadWaitsAtADoubtedGap() {
        bed.log.health().doubt(List.of(new OffsetRange(1, 2)));
        assertThat(bed.log.tier().upload(1)).isEmpty();
        assertThat(bed.log.tier().upload(0)).isPresent();
    }

    @Test
    void anUploadFindsDamage() throws IOException {
        assertThat(bed.log.tier().upload(3).orElseThrow().check().transactionIndex())
                .isEqualTo(file(3, SegmentFileName.Kind.TRANSACTION_INDEX));
        overwrite(0, SegmentFileName.Kind.LOG, RecordBatch.HEADER_SIZE + 3);
        overwrite(3, SegmentFileName.Kind.TRANSACTION_INDEX, 9);
        assertThatThrownBy(bed.log.tier().upload(0).orElseThrow()::check).isInstanceOf(CorruptLogException.class);
        assertThatThrownBy(bed.log.tier().upload(3).orElseThrow()::check).isInstanceOf(CorruptLogException.class);
    }

    @Test
    void anUploadHasTheIndexesOfItsSegment() throws IOException {
        for (int i = 0; i < 20; i++) {
            bed.nowMs += i % 3;
            bed.log.stage(bed.batch("x".repeat(1500)), AppendOrigin.CLIENT, 4, bed.nowMs);
        }
        bed.log.roll(bed.nowMs);
        bed.flush();
        bed.log.updateHighWatermark(25);
        assertThat(bed.log.tier().upload(4).orElseThrow().check())
                .isEqualTo(new CheckedSegment(
                        bed.nowMs,
                        file(4, SegmentFileName.Kind.OFFSET_INDEX),
                        file(4, SegmentFileName.Kind.TIME_INDEX),
                        ByteBuffer.allocate(0)));
    }

    private ByteBuffer file(long baseOffset, SegmentFileName.Kind kind) throws IOException {
        return AtomicFile.read(bed.disk, bed.folder.resolve(SegmentFileName.of(baseOffset, kind)))
                .orElseThrow();
    }

    @Test
    void aCleanStopOfKafkaDoesNotMakeRemoteRecordsCountAsLost() {
        freeDiskUpTo(2);
        bed.log.closing().close();
        bed.own(LogRecovery.recover(
                bed.disk,
                RecoveryRequest.ofNew(
                        LogTestBed.PARTITION, bed.folder, bed.config(), ProducerSettings.DEFAULTS, bed.nowMs),
                Optional.of(new ExpectedLog(LogCondition.SOUND, 5, 4, Set.of(Kept.LOG_START)))));
        assertStarts(0, 2);
    }

    @Test
    @Seeded(40)
    void aPowerFailureLeavesAllOfANewPastOrNothing(Seeds seeds) {
        bed.log.advanceLogStartOffset(1);
        freeDiskUpTo(3);
        LogPast past = bed.log.tier().past().orElseThrow();
        seeds.forEach(seed -> {
            boolean isDone = false;
            for (int operation = 1; !isDone; operation++) {
                LogTestBed follower = tiered(seed * 100 + operation);
                follower.append("a");
                follower.flush();
                follower.simulatedDisk().crashIn(follower.simulatedDisk().operations() + operation);
                try {
                    follower.log.continueAfter(past, bed.nowMs);
                    isDone = true;
                } catch (SimulatedCrash expected) {
                    // The next start shows what is left.
                }
                follower.disk = follower.simulatedDisk().afterPowerLoss();
                follower.open(0, 1, false);
                if (isDone || follower.log.logEndOffset() > 1) {
                    assertThat(follower.log.tier().past()).contains(past);
                } else {
                    assertThat(follower.log.tier().localStartOffset()).isZero();
                    assertThat(follower.log.producers().producers()).isEmpty();
                }
            }
        });
    }

    @Test
    void aDeletionThatIsInterruptedTwiceIsNoLoss() throws IOException {
        bed.log.closing().abandon();
        Path first = bed.folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.LOG));
        bed.disk.rename(first, first.resolveSibling(first.getFileName() + ".deleted"));
        failOn(SimulatedDisk.Operation.DELETE, "index");
        assertThatThrownBy(() -> bed.open(0, 0, false)).isInstanceOf(StorageFailure.class);
        bed.simulatedDisk().heal();

        assertThat(Leftovers.orphansIn(bed.disk, bed.folder)).isEmpty();
    }
}
