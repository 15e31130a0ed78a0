package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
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

    private static ErrorCode errorOfThirdBatch(LogTestBed bed) {
        return ((StageResult.Rejected)
                        bed.stage(bed.builder("third").producer(7, (short) 0, 2).build()))
                .error();
    }
}
