package io.ottla.storage.log.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.LogTestBed;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SequenceAfterDamageTest {
    @Test
    void aDamagedReplicaLetsTheProducerRetryAfterAGapInItsSequence() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        bed.append(bed.builder("first").producer(7, (short) 0, 0));
        assertThat(errorOfThirdBatch(bed)).isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

        bed.log.health().noteDamage(0, 1);

        assertThat(errorOfThirdBatch(bed)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    @Test
    void aBatchThatTheDamageMayHoldWaitsForTheHandover() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        bed.append(bed.builder("before").producer(7, (short) 0, 0));
        bed.append("damaged");
        bed.append(bed.builder("after").producer(8, (short) 0, 0));
        bed.log.health().noteDamage(1, 2);
        bed.log.health().noteProducersRebuilt();

        assertThat(secondBatch(bed, 7)).isInstanceOf(StageResult.Rejected.class);
        assertThat(secondBatch(bed, 8)).isInstanceOf(StageResult.Appended.class);
        bed.nowMs += ProducerDoubts.HANDOVER_MS;
        assertThat(secondBatch(bed, 7)).isInstanceOf(StageResult.Appended.class);
    }

    @Test
    void damageThatIsFoundWhileAllProducersAreKnownCostsNoRetry() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        bed.append(bed.builder("before").producer(7, (short) 0, 0));
        bed.append(bed.builder("damaged").producer(8, (short) 0, 1));

        bed.log.health().noteDamage(1, 2);

        assertThat(secondBatch(bed, 7)).isInstanceOf(StageResult.Appended.class);
        assertThat(secondBatch(bed, 8)).isInstanceOf(StageResult.Duplicate.class);
    }

    @Test
    void aGapInDoubtMayHideABatchToo() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        bed.append(bed.builder("before").producer(7, (short) 0, 0));
        bed.append("in the gap");
        OffsetRange gap = new OffsetRange(1, 2);
        bed.log.health().doubt(List.of(gap));
        bed.log.health().noteProducersRebuilt();

        assertThat(secondBatch(bed, 7)).isInstanceOf(StageResult.Rejected.class);
        bed.log.health().endDoubt(gap);
        assertThat(secondBatch(bed, 7)).isInstanceOf(StageResult.Appended.class);
    }

    private static StageResult secondBatch(LogTestBed bed, long producerId) {
        return bed.stage(
                bed.builder("second").producer(producerId, (short) 0, 1).build());
    }

    private static ErrorCode errorOfThirdBatch(LogTestBed bed) {
        return ((StageResult.Rejected)
                        bed.stage(bed.builder("third").producer(7, (short) 0, 2).build()))
                .error();
    }
}
