package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks which batches and records a compaction keeps. {@code 3..5 3:a=1 5:b=2} stands for a batch with the offsets 3
 * to 5, in which two records are left: at offset 3 with the key a and the value 1, and at offset 5. The word
 * {@code control} marks a batch with a transaction's marker. The number after {@code horizon} is the time from which
 * the batch's tombstones or marker may be removed. {@link #roll} and {@link #compactAgain} add records with the key
 * {@code end}.
 */
class CompactionTest {
    private static final String FIRST = "00000000000000000000";

    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("cleanup.policy", "compact")
            .with("segment.bytes", 2000)
            .with("delete.retention.ms", 1000)
            .with("min.cleanable.dirty.ratio", 0);

    @BeforeEach
    void open() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
    }

    @Test
    void keepsTheLastRecordOfEachKey() {
        bed.append(bed.keyed("a", "1", "b", "1"));
        bed.append(bed.keyed("a", "2"));
        bed.append(bed.keyed("c", "1", "b", "2"));
        roll();
        assertThat(bed.compact()).isTrue();
        assertThat(bed.describe()).containsExactly("2..2 2:a=2", "3..4 3:c=1 4:b=2", "5..5 5:end=");
        assertThat(bed.log.compactor().cleanedOffset()).hasValue(5);
        assertThat(bed.log.logEndOffset()).isEqualTo(6);
        assertThat(bed.compact()).as("nothing is left to compact").isFalse();
    }

    @Test
    void doesNotCompactTheActiveSegment() {
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        assertThat(bed.compact()).isFalse();
    }

    @Test
    void keepsTheOffsetsOfBatchesThatLoseRecords() {
        bed.append(bed.keyed("a", "1", "b", "1", "a", "2", "b", "2", "c", "1", "d", "1", "c", "2"));
        bed.append(bed.keyed("c", "3", "d", "2"));
        roll();
        bed.compact();
        assertThat(bed.describe()).containsExactly("0..6 2:a=2 3:b=2", "7..8 7:c=3 8:d=2", "9..9 9:end=");
    }

    @Test
    void keepsTombstonesUntilTheirDeleteHorizon() {
        bed.append(bed.keyed("a", "1", "b", "1"));
        bed.append(bed.keyed("a", null));
        roll();
        bed.compact();
        long horizonMs = bed.nowMs + 1000;
        assertThat(bed.describe()).containsExactly("0..1 1:b=1", "2..2 horizon " + horizonMs + " 2:a=", "3..3 3:end=");
        bed.nowMs = horizonMs - 1;
        compactAgain();
        assertThat(bed.describe()).contains("2..2 horizon " + horizonMs + " 2:a=");
        bed.nowMs = horizonMs;
        compactAgain();
        assertThat(bed.describe())
                .doesNotContain("2..2 horizon " + horizonMs + " 2:a=")
                .contains("0..1 1:b=1");
    }

    @Test
    void removesAbortedRecordsAtOnceAndTheirMarkerAfterItsDeleteHorizon() {
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2", "x", "1").producer(7, (short) 0, 0).transactional());
        mark(7, false);
        bed.append(bed.keyed("b", "1").producer(8, (short) 0, 0).transactional());
        mark(8, true);
        forget(7);
        roll();
        bed.compact();
        assertThat(bed.describe())
                .as("the record before the aborted one stays")
                .containsExactly("0..0 0:a=1", "3..3 control 3:=", "4..4 4:b=1", "5..5 control 5:=", "6..6 6:end=");
        assertThat(bed.log.abortedTransactions(0, 6)).hasSize(1);
        compactAgain();
        long horizonMs = bed.nowMs + 1000;
        assertThat(bed.describe()).contains("3..3 control horizon " + horizonMs + " 3:=", "5..5 control 5:=");
        assertThat(bed.log.abortedTransactions(0, 6))
                .as("the transaction has no records left")
                .isEmpty();
        bed.nowMs = horizonMs;
        compactAgain();
        assertThat(bed.describe()).noneMatch(batch -> batch.startsWith("3..3"));
        assertThat(bed.describe()).contains("4..4 4:b=1", "5..5 control 5:=");
    }

    private void mark(long producer, boolean commit) {
        bed.log.stage(
                LogTestBed.marker(producer, (short) 0, commit, bed.nowMs),
                new AppendRequest(AppendOrigin.COORDINATOR, 0, bed.nowMs));
        bed.log.write();
    }

    /** Expires the producer, so that its last batch is no longer needed. */
    private void forget(long producer) {
        assertThat(bed.log.producers().producer(producer)).isPresent();
        long later = bed.nowMs + 100_000_000L;
        bed.log.producers().removeExpired(later);
        assertThat(bed.log.producers().producer(producer)).isEmpty();
    }

    @Test
    void keepsTheLastBatchOfEachProducerEvenWithoutRecords() {
        bed.append(bed.keyed("a", "1").producer(7, (short) 3, 0));
        bed.append(bed.keyed("a", "2").producer(7, (short) 3, 1));
        bed.append(bed.keyed("a", "3"));
        roll();
        bed.compact();
        assertThat(bed.describe()).containsExactly("1..1", "2..2 2:a=3", "3..3 3:end=");
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
        assertThat(bed.stage(bed.keyed("b", "1").producer(7, (short) 3, 2).build()))
                .isInstanceOf(StageResult.Appended.class);
    }

    @Test
    void readersCanContinueAfterAllTombstonesHaveExpired() {
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("b", null));
        roll();
        bed.compact();
        bed.nowMs += 10_000;
        bed.append(bed.keyed("a", "2"));
        bed.append(bed.keyed("b", null));
        roll();
        bed.compact();
        bed.nowMs += 10_000;
        compactAgain();
        // The expired tombstones are removed. Readers must skip their offsets.
        assertThat(bed.describe().getFirst()).startsWith("3..3 3:a=2");
        long next = bed.log.logStartOffset();
        while (next < bed.log.logEndOffset()) {
            LogSlice slice = (LogSlice) bed.log.read(next, 1, AtLeast.ONE_BATCH, bed.log.logEndOffset());
            assertThat(slice.sizeInBytes())
                    .as("a reader at offset %d can continue", next)
                    .isPositive();
            slice.release();
            next++;
        }
    }

    @Test
    void mergesSmallSegments() {
        for (int i = 0; i < 100; i++) {
            bed.append(bed.keyed("k" + i % 10, "value " + i));
        }
        roll();
        int before = bed.log.segmentCount();
        bed.compact();
        assertThat(before).isGreaterThan(3);
        assertThat(bed.log.segmentCount())
                .as("the segments were too large to be merged")
                .isEqualTo(before);
        compactAgain();
        assertThat(bed.log.segmentCount()).isEqualTo(2);
        assertThat(bed.describe()).hasSize(12);
        bed.nowMs += 60_000;
        bed.deleteDue();
        assertThat(bed.names()).noneMatch(name -> name.endsWith(".deleted") || name.endsWith(".cleaned"));
        assertThat(bed.restart().describe()).hasSize(12);
    }

    @Test
    void needsSeveralRoundsIfTheMemoryForKeysIsTooSmall() {
        for (int i = 0; i < 300; i++) {
            bed.append(bed.keyed("k" + i % 30, "value " + i));
        }
        roll();
        int rounds = 0;
        // The memory has 20 slots of 24 bytes. It takes 18 keys, because at most 90% of the slots are filled.
        while (bed.compact(24L * 20)) {
            rounds++;
            assertThat(rounds).isLessThan(50);
        }
        assertThat(rounds).isGreaterThan(5);
        assertThat(bed.describe()).hasSize(31);
    }

    @Test
    void aRoundMayEndWithinABatch() {
        BatchBuilder batch = new BatchBuilder();
        for (int i = 0; i < 60; i++) {
            batch.append(bed.nowMs, new byte[] {(byte) (i % 30)}, new byte[] {(byte) i});
        }
        bed.append(batch);
        roll();
        int rounds = 0;
        while (bed.compact(24L * 20)) {
            rounds++;
            assertThat(rounds).isLessThan(50);
        }
        assertThat(rounds).isGreaterThan(1);
        assertThat(bed.readAll(0)).hasSize(31).doesNotContainKeys(0L, 29L).containsKeys(30L, 59L);
    }

    @Test
    void compactsCompressedBatches() {
        for (Compression compression : Compression.values()) {
            bed.append(bed.keyed("a", "1", "b" + compression, "1").compression(compression));
            bed.append(bed.keyed("a", "2").compression(compression));
        }
        roll();
        bed.compact();
        assertThat(bed.readAll(0)).hasSize(Compression.values().length + 2);
    }

    @Test
    void keepsBatchesThatUnpackToTooManyBytes() {
        String large = "-".repeat(LogTestBed.UNPACKED_BYTES_MAX);
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2", "b", large).compression(Compression.ZSTD));
        bed.append(bed.keyed("a", "3"));
        roll();
        bed.compact();
        assertThat(bed.log.compactor().isUncleanable()).isFalse();
        assertThat(bed.readAll(0)).containsOnlyKeys(1L, 2L, 3L, 4L);
    }

    @Test
    void keepsTheTombstonesOfRecordsInBatchesThatUnpackToTooManyBytes() {
        String large = "-".repeat(LogTestBed.UNPACKED_BYTES_MAX);
        bed.append(bed.keyed("a", "1", "b", large).compression(Compression.ZSTD));
        bed.append(bed.keyed("a", null));
        roll();
        bed.compact();
        bed.nowMs += 1000;
        compactAgain();
        assertThat(bed.describe()).contains("2..2 horizon " + bed.nowMs + " 2:a=");
    }

    @Test
    void keepsRecordsWithKeysThatAreTooLarge() {
        String large = "-".repeat(LogTestBed.UNPACKED_BYTES_MAX + 1);
        bed.append(bed.keyed(large, "1").compression(Compression.ZSTD));
        bed.append(bed.keyed(large, "2").compression(Compression.ZSTD));
        roll();
        bed.compact();
        assertThat(bed.log.compactor().isUncleanable()).isFalse();
        assertThat(bed.readAll(0)).containsOnlyKeys(0L, 1L, 2L);
    }

    @Test
    void doesNotCompactRecordsYoungerThanTheMinimumLag() {
        bed.with("min.compaction.lag.ms", 5000);
        bed.log.configure(bed.config());
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        roll();
        assertThat(bed.compact()).isFalse();
        bed.nowMs += 5000;
        assertThat(bed.compact()).isTrue();
        assertThat(bed.describe()).first().isEqualTo("1..1 1:a=2");
    }

    @Test
    void compactsRecordsOlderThanTheMaximumLag() {
        bed.with("min.cleanable.dirty.ratio", 1).with("max.compaction.lag.ms", 5000);
        bed.log.configure(bed.config());
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        roll();
        assertThat(bed.compact()).isFalse();
        bed.nowMs += 5001;
        assertThat(bed.compact()).isTrue();
    }

    @Test
    void stopsBeforeAnOpenTransaction() {
        bed.append(bed.keyed("a", "1"));
        roll();
        bed.append(bed.keyed("a", "2").producer(7, (short) 0, 0).transactional());
        roll();
        bed.append(bed.keyed("a", "3"));
        roll();
        bed.compact();
        assertThat(bed.log.compactor().cleanedOffset()).hasValue(1);
        assertThat(bed.describe()).hasSize(6);
    }

    @Test
    void stopsBeforeATransactionWhoseMarkerIsNotFlushed() {
        long flushedTo = commitWithoutFlushingTheMarker();
        compactWithoutFlushing();
        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, flushedTo, false);
        // If the marker is lost, the transaction is open again and may be aborted.
        mark(7, false);
        assertThat(bed.describe()).contains("0..0 0:a=1");
    }

    @Test
    void stopsBeforeATransactionWhoseMarkerIsNotFlushedAfterARestart() {
        long flushedTo = commitWithoutFlushingTheMarker();
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, flushedTo, false);
        compactWithoutFlushing();
        assertThat(bed.describe()).contains("0..0 0:a=1");
        assertThat(bed.compact()).as("the marker is flushed now").isTrue();
        assertThat(bed.describe()).doesNotContain("0..0 0:a=1").contains("1..1 1:a=2");
    }

    /** Writes a transaction whose record is flushed and whose marker is not. Returns the recovery point. */
    private long commitWithoutFlushingTheMarker() {
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2").producer(7, (short) 0, 0).transactional());
        roll();
        FlushTask flush = bed.log.flushes().due(bed.nowMs).orElseThrow();
        flush.run();
        bed.log.flushes().complete(flush);
        mark(7, true);
        return bed.log.recoveryPoint();
    }

    private void compactWithoutFlushing() {
        bed.log.updateHighWatermark(bed.log.logEndOffset());
        bed.log
                .compactor()
                .due(bed.nowMs)
                .ifPresent(due -> bed.run(bed.log.compactor().begin(due, bed.tools(1 << 20), bed.nowMs)));
    }

    @Test
    void removesRecordsWithoutAKey() {
        bed.append("no key");
        bed.append(bed.keyed("a", "1"));
        roll();
        bed.compact();
        assertThat(bed.describe()).containsExactly("1..1 1:a=1", "2..2 2:end=");
    }

    @Test
    void doesNotChangeADamagedLog() throws Exception {
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        roll();
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * 75);
        bed.flush();
        List<String> names = bed.names();
        assertThat(bed.compact()).isTrue();
        assertThat(bed.log.compactor().isUncleanable()).isTrue();
        assertThat(bed.compact()).isFalse();
        assertThat(bed.names()).isEqualTo(names);
        bed.append(bed.keyed("a", "3"));
        assertThat(bed.log.logEndOffset()).isEqualTo(4);
    }

    /** Appends a record first, since a compaction is due only after new records. */
    private void compactAgain() {
        bed.append(bed.keyed("end", null));
        roll();
        assertThat(bed.compact()).isTrue();
    }

    /** Closes the segment, so that it can be compacted. The next segment begins with a record {@code end}. */
    private void roll() {
        bed.log.roll(bed.nowMs);
        if (bed.log.logEndOffset() > 0) {
            bed.append(bed.keyed("end", ""));
        }
    }
}
