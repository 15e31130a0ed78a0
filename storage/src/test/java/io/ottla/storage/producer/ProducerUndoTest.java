package io.ottla.storage.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking back uncommitted appends leads to the same producer state as reading the shortened log again. */
class ProducerUndoTest {
    private static final int EXPIRATION_MS = 1_000_000;
    private static final ProducerSettings SETTINGS = new ProducerSettings(EXPIRATION_MS, false);
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);

    private final ProducerStateTable live = new ProducerStateTable(PARTITION, SETTINGS);
    private final List<ProducerAppend> log = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void undoLeadsToTheStateOfTheShorterLog(long seed) {
        Random random = new Random(seed);
        SeededAppends appends = new SeededAppends(random);
        long highWatermark = 0;
        int undone = 0;
        for (int round = 0; round < 1_000; round++) {
            append(random, appends);
            long offset = random.nextLong(highWatermark, live.endOffset() + 1);
            if (random.nextInt(15) == 0) {
                highWatermark = boundaryAt(offset);
                live.highWatermarkAdvanced(highWatermark);
            } else if (random.nextInt(10) == 0) {
                assertThat(live.undoFrom(offset)).isTrue();
                undone += log.size();
                log.removeIf(append -> endOf(append) > offset);
                undone -= log.size();
                assertThat(live.endOffset()).isEqualTo(offset);
                assertEqualsReplay(highWatermark);
            }
        }
        assertThat(undone).isGreaterThan(50);
    }

    private void append(Random random, SeededAppends appends) {
        long offset = live.endOffset();
        if (random.nextInt(5) == 0) {
            ProducerAppend.Marker marker = appends.marker(offset, offset);
            live.append(marker);
            appends.accepted(marker);
            log.add(marker);
            return;
        }
        ProducerAppend.Records records = appends.records(offset, offset);
        if (live.decide(records, AppendOrigin.REPLICATION) instanceof AppendVerdict.Accepted) {
            live.append(records);
            appends.accepted(records);
            log.add(records);
        }
    }

    /** The end of the batch that holds {@code offset}. A high watermark lies between batches. */
    private long boundaryAt(long offset) {
        return log.stream()
                .mapToLong(ProducerUndoTest::endOf)
                .filter(end -> end >= offset)
                .findFirst()
                .orElse(offset);
    }

    private static long endOf(ProducerAppend append) {
        return 1 + (append instanceof ProducerAppend.Records records ? records.lastOffset() : append.firstOffset());
    }

    private void assertEqualsReplay(long highWatermark) {
        ProducerStateTable replayed = new ProducerStateTable(PARTITION, SETTINGS);
        log.forEach(replayed::apply);
        replayed.highWatermarkAdvanced(highWatermark);
        assertThat(live.snapshot()).isEqualTo(replayed.snapshot());
        assertThat(live.firstUndecidedOffset()).isEqualTo(replayed.firstUndecidedOffset());
        assertThat(live.firstUnstableOffset()).isEqualTo(replayed.firstUnstableOffset());
        // Both tables recognise the same batches as repetitions.
        for (ProducerAppend append : log) {
            if (append instanceof ProducerAppend.Records records) {
                assertThat(live.decide(records, AppendOrigin.CLIENT))
                        .isEqualTo(replayed.decide(records, AppendOrigin.CLIENT));
            }
        }
    }

    private static ProducerAppend.Records record(int number) {
        return new ProducerAppend.Records(7, (short) 0, number, number, number, number, number, false);
    }

    @Test
    void committedAppendsAreNotTakenBack() {
        live.append(record(0));
        live.append(record(1));
        live.highWatermarkAdvanced(1);
        ProducerSnapshot before = live.snapshot();

        assertThat(live.undoFrom(0)).isFalse();
        assertThat(live.snapshot()).isEqualTo(before);
        assertThat(live.undoFrom(1)).isTrue();
    }

    @Test
    void appendsThatWereReadFromTheLogAreNotTakenBack() {
        live.apply(record(0));
        live.append(record(1));

        assertThat(live.undoFrom(0)).isFalse();
        assertThat(live.undoFrom(1)).isTrue();
    }

    @Test
    void theStateOfASnapshotIsNotTakenBack() {
        live.append(record(0));
        live.restore(live.snapshot(), 1);

        assertThat(live.undoFrom(0)).isFalse();
    }

    @Test
    void onlyTheNewestAppendsAreKept() {
        for (int number = 0; number <= UndoLog.APPENDS_MAX; number++) {
            live.append(record(number));
        }

        assertThat(live.undoFrom(0)).isFalse();
        assertThat(live.undoFrom(1)).isTrue();
        assertThat(live.producer(7).orElseThrow().lastSequence()).isZero();
    }

    @Test
    void theAppendOfAnExpiredProducerIsTakenBack() {
        live.append(record(0));
        live.append(record(1));
        live.removeExpired(2 * EXPIRATION_MS);
        assertThat(live.producerCount()).isZero();

        assertThat(live.undoFrom(1)).isTrue();

        assertThat(live.producer(7).orElseThrow().lastSequence()).isZero();
    }
}
