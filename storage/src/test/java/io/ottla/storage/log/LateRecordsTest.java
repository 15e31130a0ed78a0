package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.batch.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The age of a record with an old timestamp counts from its arrival. */
class LateRecordsTest {
    private static final long DAY_MS = 86_400_000;
    private static final long OLD_MS = 1_000;

    private final LogTestBed bed = LogTestBed.simulated(1);

    LateRecordsTest() {
        bed.notesArrivals = true;
        bed.nowMs = 1_000 * DAY_MS;
    }

    private static ByteBuffer batch(long timestampMs) {
        return new BatchBuilder().append(timestampMs, new byte[1], new byte[1]).build();
    }

    private void append(ByteBuffer batch) {
        bed.stage(batch);
        bed.log.write();
    }

    private long startAfter(long waitMs) {
        bed.nowMs += waitMs;
        bed.log.updateHighWatermark(bed.log.logEndOffset());
        bed.log.retention().apply(bed.nowMs);
        return bed.log.logStartOffset();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT", "MIRROR"})
    void aRestartIsNoArrival(AppendOrigin origin) {
        bed.open().stage(batch(OLD_MS), origin);
        bed.log.write();
        assertThat(startAfter(6 * DAY_MS)).isZero();

        bed.restart();

        assertThat(startAfter(DAY_MS)).isZero();
        assertThat(startAfter(1)).isEqualTo(1);
    }

    @Test
    void aFlushedRecordKeepsItsArrivalInAPowerFailure() {
        bed.open();
        append(batch(OLD_MS));
        bed.log.flushes().flushAll();

        bed.disk = bed.simulatedDisk().afterPowerLoss();
        bed.open(0, 0, false);

        assertThat(startAfter(DAY_MS)).isZero();
        assertThat(bed.log.logEndOffset()).isEqualTo(1);
    }

    @Test
    void aSteadyStreamOfOldRecordsExpiresAndLeavesFewFiles() throws IOException {
        bed.with("segment.ms", DAY_MS).open();
        for (int hour = 0; hour < 30 * 24; hour++) {
            append(batch(OLD_MS));
            long keptHours = bed.log.logEndOffset() - startAfter(DAY_MS / 24);

            assertThat(keptHours).isBetween(Math.min(hour, 7 * 24L), 9 * 24L);
        }
        assertThat(bed.disk.list(bed.folder))
                .filteredOn(name -> name.startsWith("arrival-"))
                .hasSizeLessThanOrEqualTo(64);
    }

    @Test
    void aLoadOfManyYearsFillsOneSegment() {
        bed.open();
        for (int day = 0; day < 900; day += 10) {
            append(batch(day * DAY_MS));
        }

        assertThat(bed.log.segmentCount()).isEqualTo(1);
    }

    @Test
    void aLaterLoadKeepsNoEarlierSegment() {
        bed.open();
        append(batch(bed.nowMs));
        bed.log.roll(bed.nowMs);
        bed.nowMs += 5 * DAY_MS;
        append(batch(OLD_MS));

        assertThat(startAfter(3 * DAY_MS)).isEqualTo(1);
    }

    @Test
    void theCompactionLagCountsFromTheArrivalAndACompactionIsNone() {
        bed.with("cleanup.policy", "compact,delete")
                .with("min.cleanable.dirty.ratio", 0)
                .with("min.compaction.lag.ms", DAY_MS)
                .open();
        append(batch(OLD_MS));
        append(batch(OLD_MS));
        bed.log.roll(bed.nowMs);
        startAfter(DAY_MS / 2);
        assertThat(bed.compact()).isFalse();

        startAfter(DAY_MS);
        assertThat(bed.compact()).isTrue();

        assertThat(startAfter(5 * DAY_MS)).isZero();
        assertThat(startAfter(DAY_MS)).isEqualTo(2);
    }

    @Test
    void aRetryIsRecognizedAfterTheCheckForExpiredProducers() {
        BatchBuilder batch = new BatchBuilder().producer(7, (short) 0, 0).append(OLD_MS, null, new byte[1]);
        bed.open();
        append(batch.build());
        bed.open(0, 0, false);

        bed.log.producers().removeExpired(bed.nowMs + DAY_MS - 1);
        append(batch.build());
        assertThat(bed.log.logEndOffset()).isEqualTo(1);

        bed.log.producers().removeExpired(bed.nowMs + DAY_MS);
        assertThat(bed.log.producers().producers()).isEmpty();
    }
}
