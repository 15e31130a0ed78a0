package io.ottla.storage.producer;

import static io.ottla.storage.producer.ProducerTestBed.PRODUCER;
import static io.ottla.storage.producer.ProducerTestBed.assertAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that a partition forgets producers that write nothing for long. In {@code append(PRODUCER, 0, 5, 2)}, the
 * producer writes 2 records in epoch 0, from sequence 5 on.
 */
class ProducerExpiryTest {
    private static final int EXPIRATION_MS = 60_000;

    private final ProducerTestBed bed = new ProducerTestBed(new ProducerSettings(EXPIRATION_MS, false));

    @Test
    void forgetsAProducerThatWroteNothingForTheExpirationTime() {
        bed.append(PRODUCER, 0, 0, 5);
        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS - 1);
        assertThat(bed.table.producer(PRODUCER)).isPresent();
        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS);
        assertThat(bed.table.producer(PRODUCER)).isEmpty();
        assertAccepted(bed.append(PRODUCER, 0, 77, 1));
    }

    @Test
    void aWriteRestartsTheExpirationTime() {
        bed.append(PRODUCER, 0, 0, 5);
        bed.nowMs += EXPIRATION_MS;
        bed.append(PRODUCER, 0, 5, 5);
        bed.table.removeExpired(bed.nowMs + 1);
        assertThat(bed.table.producer(PRODUCER)).isPresent();
    }

    @Test
    void keepsAProducerWithAnOpenTransaction() {
        bed.appendInTransaction(PRODUCER, 0, 0, 5);
        bed.table.removeExpired(bed.nowMs + 10 * EXPIRATION_MS);
        assertThat(bed.table.producer(PRODUCER)).isPresent();
        bed.end(PRODUCER, 0, true);
        bed.table.removeExpired(bed.nowMs + 10 * EXPIRATION_MS);
        assertThat(bed.table.producerCount()).isZero();
    }

    @Test
    void restoredProducersExpireOnlyAtTheNextCheck() {
        bed.append(1, 0, 0, 5);
        bed.appendInTransaction(2, 0, 0, 5);
        bed.nowMs += EXPIRATION_MS;
        bed.append(3, 0, 0, 5);
        ProducerTestBed restored = new ProducerTestBed();
        restored.table.restore(bed.table.snapshot(), 15);
        assertThat(restored.table.producers()).hasSize(3);
        restored.table.removeExpired(bed.nowMs);
        assertThat(restored.table.producers())
                .extracting(ProducerView::producerId)
                .containsExactly(2L, 3L);
        assertThat(restored.table.firstUnstableOffset()).hasValue(5);
        assertThat(restored.table.endOffset()).isEqualTo(15);
    }

    @Test
    void aSnapshotKeepsTheLastSequenceOfAnExpiredProducer() throws ProducerSnapshot.Corrupt {
        bed.append(PRODUCER, 0, 0, 5);
        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS);
        ProducerStateTable restored = new ProducerTestBed().table;

        restored.restore(ProducerSnapshot.decode(bed.table.snapshot().encode()), 5);

        assertThat(restored.producers()).isEmpty();
        assertThat(restored.expired().mayContinue(PRODUCER, (short) 0, 5)).isTrue();
        assertThat(restored.expired().mayContinue(PRODUCER, (short) 0, 6)).isFalse();
        assertThat(restored.expired().mayContinue(PRODUCER - 1, (short) 0, 5)).isFalse();
    }

    @Test
    void eachOfManyExpiredProducersMayContinueAndNoNewerOneOfItsBlock() {
        List<Integer> ids =
                IntStream.range(0, 600).mapToObj(n -> n * 7 % 20 * 1_000 + n).toList();
        ids.forEach(id -> bed.append(id, 0, 0, 5));

        bed.table.removeExpired(bed.nowMs + EXPIRATION_MS);

        ExpiredProducers expired = bed.table.expired();
        assertThat(expired.entries()).hasSize(ExpiredProducers.ENTRIES_MAX);
        assertThat(ids).allMatch(id -> expired.mayContinue(id, (short) 0, 5));
        assertThat(List.of(10_600, 19_600, 20_000)).noneMatch(id -> expired.mayContinue(id, (short) 0, 5));
    }
}
