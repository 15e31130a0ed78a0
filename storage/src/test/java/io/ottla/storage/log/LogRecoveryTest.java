package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests opening a log after a clean stop, after a crash and with damaged files. */
class LogRecoveryTest {
    private static final String FIRST = "00000000000000000000";

    private LogTestBed bed = LogTestBed.simulated(1).with("segment.bytes", 600).with("index.interval.bytes", 100);

    @Test
    void readsOnlyTheEndAfterACleanStop() {
        fill(50);
        long end = bed.log.logEndOffset();
        bed.log.closing().close();
        long[] logReads = {0};
        bed.simulatedDisk().inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.READ && path.toString().endsWith(".log")) {
                logReads[0]++;
            }
            return Optional.empty();
        });
        bed.open(0, end, true);
        assertThat(logReads[0]).as("reads only the end of the last segment").isLessThanOrEqualTo(3);
        assertThat(bed.readAll(0)).hasSize(50);
    }

    @Test
    void removesATornBatchAtTheEnd() throws IOException {
        for (int cut = 1; cut < 60; cut++) {
            bed = LogTestBed.simulated(cut);
            bed.open();
            bed.append("a");
            bed.append("b");
            truncateFile(FIRST + ".log", bed.log.sizeBytes() - cut);
            killAndOpen(0);
            assertThat(bed.readAll(0)).isEqualTo(Map.of(0L, "a"));
            assertThat(bed.append("c")).isEqualTo(1);
        }
    }

    @Test
    void keepsTheBatchesBeforeADamagedOne() throws IOException {
        Random random = new Random(5);
        for (int round = 0; round < 300; round++) {
            bed = LogTestBed.simulated(round);
            bed.open();
            for (int i = 0; i < 5; i++) {
                bed.append("value " + i);
            }
            long size = bed.log.sizeBytes();
            long bit = random.nextLong(size * 8);
            bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), bit);
            killAndOpen(0);
            long damaged = bit / 8 / (size / 5);
            // The CRC does not cover leader epoch and base offset, so the damaged batch may stay.
            assertThat(bed.log.logEndOffset()).isGreaterThanOrEqualTo(damaged);
            for (long offset = 0; offset < damaged; offset++) {
                assertThat(bed.readAll(0)).containsEntry(offset, "value " + offset);
            }
        }
    }

    @Test
    void deletesTheUnflushedSegmentsAfterADamagedOne() throws IOException {
        fill(50);
        int segments = bed.log.segmentCount();
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * 100);
        killAndOpen(0);
        assertThat(segments).isGreaterThan(3);
        assertThat(bed.log.segmentCount()).isEqualTo(1);
        assertThat(bed.log.logEndOffset()).isEqualTo(1);
        assertThat(bed.names()).noneMatch(name -> name.endsWith(".deleted"));
    }

    @Test
    void ignoresDamageBeforeTheRecoveryPoint() throws IOException {
        fill(50);
        long recoveryPoint = bed.log.logEndOffset() - 1;
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * 100);
        killAndOpen(recoveryPoint);
        assertThat(bed.log.logEndOffset()).isEqualTo(50);
        assertThat(bed.log.recoveryPoint()).isEqualTo(recoveryPoint);
    }

    @Test
    void keepsFlushedRecordsOfTheSegmentWithTheRecoveryPoint() throws IOException {
        bed.open();
        for (int i = 0; i < 5; i++) {
            bed.append("value " + i);
        }
        // Damages the values of the second and the last record.
        long batch = bed.log.sizeBytes() / 5;
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * (2 * batch - 2));
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * (5 * batch - 2));
        killAndOpen(3);
        assertThat(bed.log.logEndOffset()).as("the last record was not flushed").isEqualTo(4);
        assertThat(bed.readAll(2)).containsOnlyKeys(2L, 3L);
        killAndOpen(0);
        assertThat(bed.log.logEndOffset()).as("nothing counts as flushed").isEqualTo(1);
    }

    @Test
    void readsOnlyTheHeadersOfLargeFlushedBatches() {
        bed = LogTestBed.simulated(1);
        bed.open();
        String large = "x".repeat(100_000);
        for (int i = 0; i < 20; i++) {
            bed.append(large);
        }
        long size = bed.log.sizeBytes();
        bed.disk = bed.simulatedDisk().afterKill();
        long[] read = {0};
        bed.simulatedDisk().inject((operation, path) -> {
            boolean ofLog = path.toString().endsWith(".log");
            read[0] += operation == SimulatedDisk.Operation.READ && ofLog ? 1 : 0;
            return Optional.empty();
        });
        bed.open(0, 20, false);
        assertThat(bed.log.logEndOffset()).isEqualTo(20);
        assertThat(bed.readAll(19)).containsOnlyKeys(19L);
        assertThat(size).isGreaterThan(2_000_000);
        assertThat(read[0]).as("about one small read for each batch").isLessThan(60);
    }

    @Test
    void keepsTheRecordsAfterAGap() throws IOException {
        // Topics that were compacted earlier have such gaps.
        fill(50);
        Map<Long, String> all = bed.readAll(0);
        bed.disk.delete(bed.folder.resolve(secondSegment()));
        killAndOpen(0);
        Map<Long, String> left = bed.readAll(0);
        assertThat(left).hasSizeLessThan(50).containsKeys(0L, 49L);
        assertThat(all).containsAllEntriesOf(left);
        assertThat(bed.append("more")).isEqualTo(50);
    }

    @Test
    void aGapBetweenSegmentsCanBeFound() throws IOException {
        fill(50);
        assertThat(bed.log.cuts().firstMissingOffset()).isEqualTo(50);
        String lost = secondSegment();
        bed.disk.delete(bed.folder.resolve(lost));
        killAndOpen(0);

        assertThat(bed.log.cuts().firstMissingOffset()).isEqualTo(Long.parseLong(lost.replace(".log", "")));
    }

    private String secondSegment() {
        return bed.names().stream()
                .filter(name -> name.endsWith(".log"))
                .skip(1)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void rebuildsMissingIndexFiles() throws IOException {
        fill(50);
        bed.log.closing().close();
        Map<String, Long> before = Map.of("index", indexBytes(".index"), "timeindex", indexBytes(".timeindex"));
        for (String name : bed.names()) {
            if (name.endsWith(".index") || name.endsWith(".timeindex")) {
                bed.disk.delete(bed.folder.resolve(name));
            }
        }
        bed.open(0, 50, true);
        assertThat(bed.readAll(0)).hasSize(50);
        bed.log.closing().close();
        assertThat(Map.of("index", indexBytes(".index"), "timeindex", indexBytes(".timeindex")))
                .isEqualTo(before);
    }

    /**
     * With an empty time index, searches by time would go wrong. With an empty offset index, searches by offset would
     * be slow.
     */
    @Test
    void rebuildsEmptyIndexFiles() throws IOException {
        for (String suffix : new String[] {".index", ".timeindex"}) {
            bed = LogTestBed.simulated(1).with("segment.bytes", 600).with("index.interval.bytes", 100);
            fill(50);
            bed.log.closing().close();
            long before = indexBytes(suffix);
            truncateFile(FIRST + suffix, 0);
            bed.open(0, 50, true);
            assertThat(bed.offsetForTimestamp(1_000_003).map(FoundOffset::offset))
                    .contains(2L);
            assertThat(indexBytes(suffix)).isEqualTo(before);
        }
    }

    /**
     * Each stop adds an entry to the time index, but none to the offset index. So the offset index of a short log may
     * be empty without any damage.
     */
    @Test
    void aLogThatGrowsByLittleBetweenRestartsNeedsNoRebuild() {
        for (int size : new int[] {1, 150, 1_000}) {
            bed = LogTestBed.simulated(1).with("index.interval.bytes", 500).open();
            for (int run = 0; run < 20; run++) {
                bed.nowMs++;
                bed.append(run == 0 ? "first" : "x".repeat(size));
                long end = bed.log.logEndOffset();
                bed.log.closing().close();
                RecoveredLog found = bed.recover(0, end, true);
                assertThat(found.files().unchanged())
                        .as("clean after run %d with records of %d bytes", run, size)
                        .isTrue();
                bed.own(found);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({".index, 8", ".timeindex, 12"})
    void rebuildsAnIndexFileOfAnImpossibleSize(String suffix, int entryBytes) throws IOException {
        fill(50);
        bed.log.closing().close();
        try (DiskFile index = bed.disk.open(bed.folder.resolve(FIRST + suffix), Disk.Mode.WRITE)) {
            index.write(index.size(), ByteBuffer.allocate(3));
        }
        bed.open(0, 50, true);
        assertThat(bed.disk.stat(bed.folder.resolve(FIRST + suffix)).sizeBytes() % entryBytes)
                .isZero();
        assertThat(bed.readAll(0)).hasSize(50);
    }

    @Test
    void deletesLeftoverFiles() throws IOException {
        fill(3);
        bed.log.closing().close();
        for (String name :
                new String[] {FIRST + ".log.deleted", "00000000000000000077.log.cleaned", "00000000000000000099.index"
                }) {
            bed.disk.open(bed.folder.resolve(name), Disk.Mode.CREATE).close();
        }
        bed.disk
                .open(bed.folder.resolve("00000000000000000009-0000000001.checkpoint.deleted"), Disk.Mode.CREATE)
                .close();
        bed.open(0, 3, true);
        assertThat(bed.names())
                .noneMatch(name -> name.endsWith(".cleaned") || name.startsWith("00000000000000000099"))
                .doesNotContain(FIRST + ".log.deleted")
                .contains("00000000000000000009-0000000001.checkpoint.deleted");
        assertThat(bed.readAll(0)).hasSize(3);
    }

    @Test
    void finishesAnInterruptedCompaction() throws IOException {
        fill(20);
        bed.log.closing().close();
        bed.disk.rename(bed.folder.resolve(FIRST + ".log"), bed.folder.resolve(FIRST + ".log.swap"));
        bed.open(0, 20, true);
        assertThat(bed.names()).contains(FIRST + ".log").noneMatch(name -> name.endsWith(".swap"));
        assertThat(bed.readAll(0)).hasSize(20);
    }

    @Test
    void rebuildsProducersWhenTheirSnapshotsAreDamaged() throws IOException {
        bed.open();
        for (int i = 0; i < 20; i++) {
            bed.stage(bed.builder("value " + i).producer(5, (short) 0, i).build());
            bed.log.write();
        }
        bed.log.closing().close();
        for (String name : bed.names()) {
            if (name.endsWith(".snapshot")) {
                bed.simulatedDisk().flipBit(bed.folder.resolve(name), 8 * 12);
            }
        }
        bed.open(0, 20, true);
        assertThat(bed.names()).noneMatch(name -> name.endsWith(".snapshot"));
        assertThat(bed.stage(bed.builder("next").producer(5, (short) 0, 20).build()))
                .isEqualTo(new StageResult.Appended(20, 20, -1, 0));
    }

    @Test
    void rebuildsLeaderEpochsWithoutTheirFile() throws IOException {
        bed.open();
        bed.log.stage(bed.batch("a"), AppendOrigin.CLIENT, 2, bed.nowMs);
        bed.log.stage(bed.batch("b"), AppendOrigin.CLIENT, 7, bed.nowMs);
        bed.log.closing().close();
        bed.disk.delete(bed.folder.resolve("leader-epoch-checkpoint"));
        bed.open(0, 2, true);
        assertThat(bed.log.epochs().at(0)).hasValue(2);
        assertThat(bed.log.epochs().at(1)).hasValue(7);
    }

    @Test
    void emptiesALogThatEndsBeforeItsStart() {
        fill(3);
        bed.log.closing().close();
        bed.open(100, 3, true);
        assertThat(bed.log.logStartOffset()).isEqualTo(100);
        assertThat(bed.log.logEndOffset()).isEqualTo(100);
        assertThat(bed.append("a")).isEqualTo(100);
    }

    private void fill(int count) {
        bed.open();
        for (int i = 0; i < count; i++) {
            bed.nowMs++;
            bed.append("value " + i);
        }
    }

    private void killAndOpen(long recoveryPoint) {
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, recoveryPoint, false);
    }

    private void truncateFile(String name, long size) throws IOException {
        try (DiskFile file = bed.disk.open(bed.folder.resolve(name), Disk.Mode.WRITE)) {
            file.truncate(size);
        }
    }

    private long indexBytes(String suffix) throws IOException {
        long sum = 0;
        for (String name : bed.names()) {
            if (name.endsWith(suffix)) {
                sum += bed.disk.stat(bed.folder.resolve(name)).sizeBytes();
            }
        }
        return sum;
    }
}
