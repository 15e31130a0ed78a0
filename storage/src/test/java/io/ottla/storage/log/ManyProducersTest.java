package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.producer.AppendOrigin;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs with far more producers than are in use at once. */
class ManyProducersTest {
    private static final long DAY_MS = 86_400_000;
    private static final long NOW_MS = 1_000 * DAY_MS;

    private final LogTestBed bed = LogTestBed.simulated(1).open();

    private ByteBuffer firstBatch(long producerId, long timestampMs) {
        bed.nowMs = timestampMs;
        ByteBuffer batch = bed.builder("v").producer(producerId, (short) 0, 0).build();
        bed.nowMs = NOW_MS;
        return batch.putLong(batch.position(), producerId);
    }

    /** Returns the most producers that the log has known at once. */
    private int copy(AppendOrigin origin, int producers, long intervalMs) {
        int most = 0;
        for (int id = 0; id < producers; id++) {
            assertThat(bed.stage(firstBatch(id, DAY_MS + id * intervalMs), origin))
                    .isInstanceOf(StageResult.Appended.class);
            most = Math.max(most, bed.log.producers().producerCount());
            if (id % 1_000 == 999) {
                bed.log.write();
            }
        }
        return most;
    }

    @ParameterizedTest
    @CsvSource({"REPLICATION, 3000", "REPLICATION, 30000", "MIRROR, 3000"})
    void aCopyKnowsLittleMoreThanTheLeaderKnewThen(AppendOrigin origin, int producers) {
        assertThat(copy(origin, producers, DAY_MS / 500)).isBetween(500, 1_000);
    }

    @Test
    void aCopyDropsExpiredProducersThatAllWroteAtOnce() {
        assertThat(copy(AppendOrigin.REPLICATION, 60_000, 0)).isLessThan(25_000);
    }

    @Test
    void aCopyDropsThemEarlierIfMemoryIsShort() {
        bed.log.producers().countIn(new StateBudget(1 << 20, kind -> {}));

        assertThat(copy(AppendOrigin.REPLICATION, 10_000, 0)).isLessThan(5_000);
    }

    @Test
    void aStartKeepsOnlyTheLatestOfALargeExpiredSnapshot() {
        assertThat(copy(AppendOrigin.CLIENT, 30_000, 0)).isEqualTo(30_000);

        bed.restart();

        assertThat(bed.log.producers().producerCount()).isEqualTo(20_000);
        assertThat(bed.stage(firstBatch(10_000, DAY_MS))).isInstanceOf(StageResult.Duplicate.class);
    }

    @Test
    void aNewLeaderRecognisesRetriesWithOldTimestamps() {
        copy(AppendOrigin.REPLICATION, 5_000, 1);

        assertThat(bed.stage(firstBatch(0, DAY_MS))).isInstanceOf(StageResult.Duplicate.class);
    }

    /** The default budget has 70 bytes for each of the 3.3 million producers that fill Kafka's default heap. */
    @ParameterizedTest
    @ValueSource(ints = {3_000, 30_000})
    void seventyBytesServeAProducerAndRecogniseItsRetry(int producers) {
        bed.log.producers().countIn(new StateBudget(70L * producers, kind -> {}));
        for (int id = 0; id < producers; id++) {
            assertThat(bed.stage(firstBatch(id, NOW_MS))).isInstanceOf(StageResult.Appended.class);
        }
        bed.log.write();

        bed.restart();

        for (int id = 0; id < producers; id++) {
            assertThat(bed.stage(firstBatch(id, NOW_MS))).isInstanceOf(StageResult.Duplicate.class);
        }
    }
}
