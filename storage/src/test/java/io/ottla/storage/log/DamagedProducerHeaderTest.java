package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.producer.ProducerView;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a flipped bit in the header of a flushed batch stays out of the producer state. */
class DamagedProducerHeaderTest {
    private static final String FIRST = "00000000000000000000.log";
    private static final long PRODUCER = 7;
    private static final int TRANSACTIONAL_BIT = 8 * 22 + 4;
    private static final int LAST_OFFSET_DELTA_BIT = 8 * 26;
    private static final int MAX_TIMESTAMP_BIT = 8 * 35;
    private static final int PRODUCER_ID_BIT = 8 * 43;
    private static final int EPOCH_BIT = 8 * 52;
    private static final int RECORD_COUNT_BIT = 8 * 57;

    private final LogTestBed bed = LogTestBed.simulated(1).open();

    /** The transactional flag, and the bits of the producer's id, its epoch and its sequence. */
    static IntStream bitsOfTheProducer() {
        return IntStream.concat(IntStream.of(TRANSACTIONAL_BIT), IntStream.range(PRODUCER_ID_BIT, RECORD_COUNT_BIT));
    }

    @ParameterizedTest
    @MethodSource("bitsOfTheProducer")
    void aStartLeavesTheBatchOut(int bit) throws IOException {
        long position = appendTwoOfTheProducer();
        bed.log.flushes().flushAll();
        flip(position, bit);

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 4, false);

        assertThat(bed.log.logEndOffset()).isEqualTo(4);
        assertKnowsOnlyTheFirstBatch();
    }

    static IntStream bitsOfTheMaxTimestamp() {
        return IntStream.range(MAX_TIMESTAMP_BIT, PRODUCER_ID_BIT);
    }

    @ParameterizedTest
    @MethodSource("bitsOfTheMaxTimestamp")
    void aFlippedTimestampLetsTheProducerExpireNeitherEarlyNorLate(int bit) throws IOException {
        long position = appendTwoOfTheProducer();
        long writtenMs = bed.log.producers().producer(PRODUCER).orElseThrow().lastTimestampMs();
        long expiryMs = writtenMs + ProducerSettings.DEFAULTS.producerIdExpirationMs();
        bed.log.flushes().flushAll();
        flip(position, bit);

        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 4, false);

        bed.log.producers().removeExpired(expiryMs - 2_000);
        assertThat(bed.log.producers().producer(PRODUCER)).isPresent();
        bed.log.producers().removeExpired(expiryMs + 2_000);
        assertThat(bed.log.producers().producer(PRODUCER)).isEmpty();
    }

    @Test
    void aTruncationNotesAFlippedTimestampAsDamage() throws IOException {
        long position = appendTwoOfTheProducer();
        bed.restart();
        flip(position, MAX_TIMESTAMP_BIT + 8 * 3);

        bed.log.truncateTo(3, bed.nowMs);

        assertKnowsOnlyTheFirstBatch();
        assertThat(bed.log.health().damage()).containsExactly(new OffsetRange(1, 2));
    }

    @Test
    void aTruncationLeavesTheBatchOutAndNotesTheDamage() throws IOException {
        long position = appendTwoOfTheProducer();
        bed.restart();
        flip(position, EPOCH_BIT);

        bed.log.truncateTo(3, bed.nowMs);

        assertKnowsOnlyTheFirstBatch();
        assertThat(bed.log.health().damage()).containsExactly(new OffsetRange(1, 2));
    }

    @Test
    void aTransactionThatLooksLikePlainRecordsIsLeftOut() throws IOException {
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        bed.append(bed.builder("first").producer(PRODUCER, (short) 0, 0).transactional());
        bed.stage(LogTestBed.marker(PRODUCER, (short) 0, true, bed.nowMs), AppendOrigin.COORDINATOR);
        bed.log.write();
        long position = bed.log.sizeBytes();
        bed.append(bed.builder("second").producer(PRODUCER, (short) 0, 1).transactional());
        bed.append("third");
        bed.append("fourth");
        bed.restart();
        flip(position, TRANSACTIONAL_BIT);

        bed.log.truncateTo(4, bed.nowMs);

        assertThat(bed.log.health().damage()).containsExactly(new OffsetRange(2, 3));
    }

    @Test
    void aBatchWhoseLastOffsetIsTooLowIsLeftOut() throws IOException {
        bed.append(bed.builder("first").producer(PRODUCER, (short) 0, 0));
        long position = bed.log.sizeBytes();
        bed.append(bed.builder("second", "and third").producer(PRODUCER, (short) 0, 1));
        bed.append("fourth");
        bed.append("fifth");
        bed.restart();
        flip(position, LAST_OFFSET_DELTA_BIT);

        bed.log.truncateTo(4, bed.nowMs);

        assertKnowsOnlyTheFirstBatch();
        assertThat(bed.log.health().isDamaged()).isTrue();
    }

    /** Returns the position of the producer's second batch. Two batches without a producer follow it. */
    private long appendTwoOfTheProducer() {
        bed.append(bed.builder("first").producer(PRODUCER, (short) 0, 0));
        long position = bed.log.sizeBytes();
        bed.append(bed.builder("second").producer(PRODUCER, (short) 0, 1));
        bed.append("third");
        bed.append("fourth");
        return position;
    }

    private void flip(long position, int bit) throws IOException {
        bed.simulatedDisk().flipBit(bed.folder.resolve(FIRST), 8 * position + bit);
    }

    private void assertKnowsOnlyTheFirstBatch() {
        assertThat(bed.log.producers().producers())
                .extracting(
                        ProducerView::producerId,
                        ProducerView::producerEpoch,
                        ProducerView::lastSequence,
                        ProducerView::transactionFirstOffset)
                .containsExactly(tuple(PRODUCER, (short) 0, 0, OptionalLong.empty()));
    }
}
