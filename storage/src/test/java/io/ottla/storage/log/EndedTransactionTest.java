package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.batch.BatchBuilder;
import org.junit.jupiter.api.Test;

/** A transaction that has ended stays ended after a kill, even if compaction has removed its marker. */
class EndedTransactionTest {
    private static final long PRODUCER = 7;
    private static final long RETENTION_MS = 1_000;

    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("cleanup.policy", "compact")
            .with("segment.bytes", 2_000)
            .with("min.cleanable.dirty.ratio", 0)
            .with("delete.retention.ms", RETENTION_MS);

    @Test
    void readersOfCommittedRecordsReachTheEndOfTheLog() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
        for (int i = 0; i < 22; i++) {
            bed.append(bed.keyed("unique" + i, "v".repeat(10)));
        }
        bed.append(transactional((short) 0, 0));
        bed.log.roll(bed.nowMs);
        bed.log.stage(
                LogTestBed.marker(PRODUCER, (short) 1, true, bed.nowMs),
                new AppendRequest(AppendOrigin.COORDINATOR, 0, bed.nowMs));
        bed.log.write();
        for (int i = 0; i < 5; i++) {
            replaceAndCompact("x");
        }
        bed.log.flushes().flushAll();
        long checkpointed = bed.log.recoveryPoint();
        // Before the next checkpoint, compaction merges more records into the segment that holds the recovery point.
        replaceAndCompact("y");
        replaceAndCompact("y");

        bed.cleanedOffset = bed.log.compactor().cleanedOffset();
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, checkpointed, false);
        bed.log.updateHighWatermark(bed.log.logEndOffset());

        // Compaction has removed the marker. Its batch may remain, but without the record, which would show as ":=".
        assertThat(bed.describe()).noneMatch(batch -> batch.contains("control") && batch.contains(":="));
        assertThat(bed.log.lastStableOffset()).isEqualTo(bed.log.logEndOffset());
        assertThat(bed.stage(transactional((short) 0, 1).build()))
                .as("the end of the transaction has fenced this epoch")
                .isInstanceOf(StageResult.Rejected.class);
    }

    private BatchBuilder transactional(short epoch, int sequence) {
        return bed.keyed("x", "1").producer(PRODUCER, epoch, sequence).transactional();
    }

    private void replaceAndCompact(String key) {
        bed.append(bed.keyed(key, "2"));
        bed.append(bed.keyed("end", ""));
        bed.log.roll(bed.nowMs);
        bed.nowMs += 2 * RETENTION_MS;
        bed.compact();
    }
}
