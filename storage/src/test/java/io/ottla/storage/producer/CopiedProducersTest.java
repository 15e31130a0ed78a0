package io.ottla.storage.producer;

import static io.ottla.storage.producer.ProducerTestBed.PRODUCER;
import static io.ottla.storage.producer.ProducerTestBed.assertAccepted;
import static io.ottla.storage.producer.ProducerTestBed.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the producers of a log that was copied from another cluster, and that clients now write to. */
@Guarantee("restored-producers")
class CopiedProducersTest {
    private final ProducerTestBed bed = new ProducerTestBed();

    private void takeOver() {
        bed.table.takeOver(new CopiedPast(bed.nextOffset(), false), 1L << 40);
    }

    private void restoreThreeBatches() {
        for (int sequence = 0; sequence < 3; sequence++) {
            bed.append(PRODUCER, 0, sequence, 1);
        }
        bed.table.takeOver(new CopiedPast(bed.nextOffset(), true), 1L << 40);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void afterARestoreAProducerGoesOnAtAnySequenceOnce(int epoch) {
        restoreThreeBatches();

        assertThat(bed.append(PRODUCER, 0, 2, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
        assertAccepted(bed.append(PRODUCER, epoch, 50, 1));
        assertRejected(bed.append(PRODUCER, epoch, 52, 1), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void restoredSequencesOfAnotherTopicSwallowNoRecord() {
        restoreThreeBatches();
        bed.nowMs++;

        assertAccepted(bed.append(PRODUCER, 0, 1, 1));
        assertAccepted(bed.append(PRODUCER, 0, 2, 1));
    }

    @Test
    void aMovedProducersRetriesAreRecognised() {
        bed.append(PRODUCER, 0, 0, 1);
        bed.append(PRODUCER, 0, 1, 1);
        takeOver();

        assertThat(bed.append(PRODUCER, 0, 0, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
        assertThat(bed.append(PRODUCER, 0, 1, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
        assertRejected(bed.append(PRODUCER, 0, 3, 1), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertAccepted(bed.append(PRODUCER, 0, 2, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void anotherProducerWithTheSameIdLosesNoRecord(int copiedEpoch) {
        bed.append(PRODUCER, copiedEpoch, 0, 1);
        bed.append(PRODUCER, copiedEpoch, 1, 1);
        takeOver();
        bed.nowMs++;

        assertAccepted(bed.append(PRODUCER, 0, 0, 1));
        assertAccepted(bed.append(PRODUCER, 0, 1, 1));
        bed.nowMs++;
        assertThat(bed.append(PRODUCER, 0, 0, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
    }

    @Test
    void aCopiedTransactionalProducerFencesNobody() {
        bed.appendInTransaction(PRODUCER, 9, 0, 1);
        bed.end(PRODUCER, 9, true);
        takeOver();

        assertAccepted(bed.appendInTransaction(PRODUCER, 0, 0, 1));
        assertThat(bed.end(PRODUCER, 0, true)).isNotNull();
    }
}
