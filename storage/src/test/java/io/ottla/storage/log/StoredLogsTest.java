package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.compact.LogMarks;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.CopyCheckpoint;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.producer.ProducerStateTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests logs of release 1.2.0 that have the marks of compaction, an expired producer, and an unfinished move to another
 * log directory. {@link #main} made the sample, and it is never made anew. The same holds for the log of
 * release 1.3.0 that {@link RebuildSample} made.
 */
class StoredLogsTest {
    private static final long EXPIRED_ID = 7;
    private static final long ACTIVE_ID = 8;
    private static final short EPOCH = 3;

    private final Disk disk = new SimulatedDisk(1);
    private final LogTestBed marked = compactedLogIn("/marks");
    private final LogTestBed produced =
            new LogTestBed(disk, Path.of("/producers").toAbsolutePath());
    private final LogTestBed source = compactedLogIn("/source");
    private final LogTestBed target = compactedLogIn("/target");

    private LogTestBed compactedLogIn(String logDir) {
        return new LogTestBed(disk, Path.of(logDir).toAbsolutePath()).with("cleanup.policy", "compact");
    }

    /** Writes a sample to the given file. */
    public static void main(String[] arguments) throws IOException {
        new StoredLogsTest().write(Path.of(arguments[0]));
    }

    private void write(Path zip) throws IOException {
        writeMarks();
        writeProducers();
        writeMove();
        SampleFiles.pack(disk, List.of(marked.folder, produced.folder, source.folder, target.folder), "", zip);
    }

    /** A replica copies a compacted log, compacts it up to offset 6, and is repaired from offset 4 on. */
    private void writeMarks() {
        marked.open().log.health().watch(() -> {});
        marked.log.compactor().marks().beforeCopy(20);
        marked.log.compactor().marks().raiseRemoved(3);
        addSegment(marked, "a", "b", "c", "d", "e", "f");
        marked.compact();
        marked.log.compactor().cleanAgainFrom(4);
    }

    private void writeProducers() {
        produced.open().append(produced.builder("a", "b").producer(EXPIRED_ID, EPOCH, 0));
        produced.nowMs += ProducerSettings.DEFAULTS.producerIdExpirationMs();
        produced.append(produced.builder("c").producer(ACTIVE_ID, EPOCH, 0));
        produced.log.producers().removeExpired(produced.nowMs);
        produced.log.closing().close();
    }

    /** The copy has one batch more than its checkpoint. */
    private void writeMove() throws IOException {
        addSegment(source.open(), "a");
        source.compact();
        addSegment(source, "b", "c", "d");
        source.log.compactor().marks().raiseRemoved(3);
        LogCopy copy = copyInto(target.open());
        copyUpTo(2, copy);
        copy.store(copy.checkpointIn(source.log));
        copyUpTo(3, copy);
    }

    private static void addSegment(LogTestBed bed, String... keys) {
        for (String key : keys) {
            bed.append(bed.keyed(key, key));
        }
        bed.log.roll(bed.nowMs);
    }

    private static LogCopy copyInto(LogTestBed bed) {
        return new LogCopy(bed.log, new LogEnvironment(bed.files, bed.deletions, new Random(1)));
    }

    private void copyUpTo(long endOffset, LogCopy copy) throws IOException {
        for (long offset = copy.endOffset(); offset < endOffset; offset++) {
            LogSlice slice = (LogSlice) source.log.read(offset, 1, AtLeast.ONE_BATCH, endOffset);
            copy.add(slice, offset, source.log.logEndOffset(), source.nowMs);
            slice.release();
        }
    }

    @BeforeEach
    void unpack() throws IOException {
        SampleFiles.unpack("logs-1.2.0.zip", disk);
    }

    @Test
    void eachMarkOfCompactionKeepsItsOffset() {
        LogMarks marks =
                marked.own(marked.recoverReplica(6, false)).log.compactor().marks();

        assertThat(marks.get()).isEqualTo(new CompactionMarks(3, 4));
        assertThat(marks.unlistedOffset()).isEqualTo(6);
    }

    @Test
    void aMovedLogKeepsEachMark() {
        LogMarks copy = new LogTestBed(disk, Path.of("/moved").toAbsolutePath())
                .open()
                .log
                .compactor()
                .marks();

        marked.own(marked.recoverReplica(6, false)).log.compactor().marks().copyTo(copy);

        assertThat(copy.get()).isEqualTo(new CompactionMarks(3, 4));
        assertThat(copy.unlistedOffset()).isEqualTo(6);
    }

    @Test
    void anExpiredProducerMayGoOnOnlyWithItsNextSequence() {
        ProducerStateTable producers = produced.recover(0, 3, true).producers();

        assertThat(producers.producer(ACTIVE_ID)).isPresent();
        assertThat(producers.producer(EXPIRED_ID)).isEmpty();
        assertThat(producers.expired().mayContinue(EXPIRED_ID, EPOCH, 2)).isTrue();
        assertThat(producers.expired().mayContinue(EXPIRED_ID, EPOCH, 3)).isFalse();
    }

    @Test
    void aMoveGoesOnFromItsCheckpoint() throws IOException {
        source.cleanedOffset = OptionalLong.of(1);
        source.open(0, 4, false);
        CopyCheckpoint checkpoint = CopyCheckpoint.read(disk, target.folder).orElseThrow();
        LogCopy copy = copyInto(target.open(0, checkpoint.endOffset(), false));

        copy.resumeAt(checkpoint, target.nowMs);

        assertThat(copy.endOffset()).isEqualTo(2);
        assertThat(copy.isStartOf(source.log)).isTrue();
        copyUpTo(4, copy);
        while (!copy.isVerified()) {
            assertThat(copy.verify(1 << 10))
                    .as("the stored digest fits the batches")
                    .isTrue();
        }
        assertThat(target.readAll(0).values()).containsExactly("a", "b", "c", "d");
    }

    /** The sample of 1.4.0 has the name that hides the rebuild from Kafka. */
    @ParameterizedTest
    @ValueSource(strings = {"1.3.0", "1.4.0"})
    void aRebuildGoesOnFromItsStoredProgress(String release) throws IOException {
        RepairTestBed bed = new RepairTestBed(1);
        LogTestBed logs = bed.logs.with("cleanup.policy", "compact");
        logs.disk = new SimulatedDisk(1);
        SampleFiles.unpack("rebuild-" + release + ".zip", logs.disk);

        logs.own(logs.recoverReplica(RebuildSample.END_OFFSET, false));

        assertThat(logs.log.health().rebuild()).hasValue(new Rebuild(2, RebuildSample.END_OFFSET, 1, 4));
        assertThat(logs.log.rebuilds().unfitRange()).hasValue(new OffsetRange(2, 4));
        bed.source = RebuildSample.leader().batches();
        assertThat(bed.repair()).isEqualTo(Next.SWAP);
        assertThat(bed.fetchedBatches)
                .as("the first segment is not fetched again")
                .isEqualTo(4);
        assertThat(logs.readAll(0).values()).hasSize(RebuildSample.END_OFFSET).containsOnly("new");
    }
}
