package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests restarts after the marker of a transaction was damaged on disk. If the marker lies before the recovery point,
 * the transaction keeps its outcome. Otherwise the log is cut off at the marker.
 *
 * <p>{@code bed.open} takes the log start offset, the recovery point, and whether the log was closed cleanly.
 */
class DamagedMarkerTest {
    private static final long PRODUCER = 7;
    private static final String FIRST = "00000000000000000000";
    private static final int TRANSACTIONAL_BIT = 8 * 22 + 4;
    private static final int CONTROL_BIT = 8 * 22 + 5;

    private final LogTestBed bed = LogTestBed.simulated(1);

    @BeforeEach
    void open() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
    }

    @Test
    void recordsOfAnAbortedTransactionStayAborted() throws IOException {
        transaction(0, false);
        damageEnd();
        bed.log.roll(bed.nowMs);
        bed.append("plain");
        bed.log.closing().close();
        loseTimeIndex();

        bed.open(0, 3, true);

        assertThat(bed.log.abortedTransactions(0, 3)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void recordsStayAbortedInTheSegmentWithTheRecoveryPoint() throws IOException {
        transaction(0, false);
        damageEnd();
        bed.append("damaged, too");
        damageEnd();
        bed.log.roll(bed.nowMs);
        bed.append("plain");

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 2, false);

        assertThat(bed.log.logEndOffset()).isEqualTo(4);
        assertThat(bed.log.abortedTransactions(0, 4)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void aTransactionIsOpenAgainWhenItsMarkerIsCutOff() throws IOException {
        transaction(0, false);
        damageEnd();

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
        bed.log.updateHighWatermark(1);

        assertThat(bed.log.logEndOffset()).isEqualTo(1);
        assertThat(bed.log.abortedTransactions(0, 1)).isEmpty();
        assertThat(bed.log.lastStableOffset()).isZero();
    }

    @Test
    void committedRecordsAreNotAbortedWithTheNextTransaction() throws IOException {
        transaction(0, true);
        damageEnd();
        bed.log.roll(bed.nowMs);
        transaction(1, false);
        loseTimeIndex();

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 3, false);

        assertThat(bed.log.abortedTransactions(0, 4)).containsExactly(new AbortedTransaction(PRODUCER, 2, 3, 4));
    }

    @Test
    void readersOfCommittedRecordsReachTheEndOfTheLog() throws IOException {
        transaction(0, true);
        damageEnd();
        bed.log.roll(bed.nowMs);
        bed.append("plain");
        loseTimeIndex();

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 3, false);
        bed.log.updateHighWatermark(3);

        assertThat(bed.log.lastStableOffset()).isEqualTo(3);
    }

    @Test
    void readersOfCommittedRecordsPassADamagedMarkerInTheLastSegment() throws IOException {
        transaction(0, true);
        damageEnd();
        bed.append("plain");

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 3, false);
        bed.log.updateHighWatermark(3);

        assertThat(bed.log.lastStableOffset()).isEqualTo(3);
        assertThat(bed.log.abortedTransactions(0, 3)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void readersPassTheMarkerAlsoAfterATruncation(long endOffset) throws IOException {
        transaction(0, true);
        damageEnd();
        bed.append("plain");
        bed.append("truncated");
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 4, false);

        bed.log.truncateTo(endOffset, bed.nowMs);
        bed.log.updateHighWatermark(endOffset);

        assertThat(bed.log.lastStableOffset()).isEqualTo(endOffset);
    }

    @Test
    void recordsCommittedByADamagedMarkerAreNotAbortedLater() throws IOException {
        transaction(0, true);
        damageEnd();
        transaction(1, false);

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 4, false);

        assertThat(bed.log.abortedTransactions(0, 4)).containsExactly(new AbortedTransaction(PRODUCER, 2, 3, 4));
    }

    @Test
    void anAbortedTransactionEndsAtItsDamagedMarker() throws IOException {
        transaction(0, false);
        damageEnd();
        bed.append("plain");

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 3, false);
        bed.log.updateHighWatermark(3);

        assertThat(bed.log.lastStableOffset()).isEqualTo(3);
        assertThat(bed.log.abortedTransactions(0, 3)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    }

    @Test
    void readersPassSeveralDamagedMarkersInARow() throws IOException {
        long other = PRODUCER + 1;
        bed.append(bed.builder("value").producer(PRODUCER, (short) 0, 0).transactional());
        bed.append(bed.builder("value").producer(other, (short) 0, 0).transactional());
        for (long producer : new long[] {PRODUCER, other}) {
            bed.stage(LogTestBed.marker(producer, (short) 0, true, bed.nowMs), AppendOrigin.COORDINATOR);
            bed.log.write();
            damageEnd();
        }
        bed.append("plain");

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 5, false);
        bed.log.updateHighWatermark(5);

        assertThat(bed.log.lastStableOffset()).isEqualTo(5);
    }

    /** The two flags, and a bit each of the sequence and of the number of records. */
    static IntStream bitsThatTellAMarker() {
        return IntStream.of(TRANSACTIONAL_BIT, CONTROL_BIT, 8 * 53 + 7, 8 * 56, 8 * 60, 8 * 60 + 1);
    }

    @ParameterizedTest
    @MethodSource("bitsThatTellAMarker")
    void aFlippedBitInTheHeaderLeavesEachOutcomeAsItWas(int bit) throws IOException {
        flip(transaction(0, false), bit);
        flip(transaction(1, true), bit);
        transaction(2, false);

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 6, false);

        assertThat(bed.log.abortedTransactions(0, 6))
                .containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2), new AbortedTransaction(PRODUCER, 4, 5, 6));
    }

    @ParameterizedTest
    @MethodSource("bitsThatTellAMarker")
    void aTruncationKnowsAMarkerWithAFlippedBitInItsHeader(int bit) throws IOException {
        long position = transaction(0, true);
        bed.append("plain");
        bed.append("truncated");
        bed.restart();
        flip(position, bit);

        bed.log.truncateTo(3, bed.nowMs);
        bed.log.updateHighWatermark(3);

        assertThat(bed.log.lastStableOffset()).isEqualTo(3);
    }

    /** A coordinator's batch of one offset has no sequence, like a marker, but is larger. */
    @ParameterizedTest
    @CsvSource({"1, 1, true", "-1, 36, false"})
    void damagedRecordsAreNotTakenForAMarker(int sequence, int valueBytes, boolean looksLikeControl)
            throws IOException {
        bed.append(bed.builder("value").producer(PRODUCER, (short) 0, 0).transactional());
        long position = bed.log.sizeBytes();
        BatchBuilder records = bed.builder("x".repeat(valueBytes)).producer(PRODUCER, (short) 0, sequence);
        bed.stage(records.transactional().build(), AppendOrigin.COORDINATOR);
        bed.log.write();
        flip(position, looksLikeControl ? CONTROL_BIT : 8 * RecordBatch.HEADER_SIZE);
        bed.append("plain");

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 3, false);
        bed.log.updateHighWatermark(3);

        assertThat(bed.log.lastStableOffset()).isZero();
    }

    /** Appends a record and the marker of its transaction. Returns the marker's position. */
    private long transaction(int sequence, boolean commit) {
        bed.append(bed.builder("value").producer(PRODUCER, (short) 0, sequence).transactional());
        long position = bed.log.sizeBytes();
        bed.stage(LogTestBed.marker(PRODUCER, (short) 0, commit, bed.nowMs), AppendOrigin.COORDINATOR);
        bed.log.write();
        return position;
    }

    private void flip(long position, int bit) throws IOException {
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * position + bit);
    }

    /** Damages the last batch of the first segment. */
    private void damageEnd() throws IOException {
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST + ".log"), 8 * (bed.log.sizeBytes() - 2));
    }

    /** Makes the next start rebuild the index files of the first segment. */
    private void loseTimeIndex() throws IOException {
        bed.disk.delete(bed.folder.resolve(FIRST + ".timeindex"));
    }
}
