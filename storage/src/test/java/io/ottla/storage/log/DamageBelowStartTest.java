package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compaction meets a damaged batch in a segment whose first records are deleted. */
class DamageBelowStartTest {
    private static final long PRODUCER = 7;

    private final LogTestBed bed =
            LogTestBed.simulated(1).with("cleanup.policy", "compact").with("min.cleanable.dirty.ratio", 0);

    @BeforeEach
    void open() {
        bed.open();
        bed.log.producers().configure(new ProducerSettings(86_400_000, false));
    }

    private void closeSegment() {
        bed.log.roll(bed.nowMs);
        bed.append(bed.keyed("end", ""));
        bed.flush();
        bed.log.updateHighWatermark(bed.log.logEndOffset());
    }

    private void damageBatchAt(long position) throws IOException {
        long bit = Byte.SIZE * (position + RecordBatch.HEADER_SIZE + 2);
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), bit);
    }

    private void compactFrom(long logStartOffset) {
        assertThat(bed.log.advanceLogStartOffset(logStartOffset)).isTrue();
        assertThat(bed.compact()).isTrue();
    }

    private void end(boolean commits) {
        bed.stage(LogTestBed.marker(PRODUCER, (short) 0, commits, bed.nowMs), AppendOrigin.COORDINATOR);
        bed.log.write();
    }

    @Test
    void theRestIsCompacted() throws IOException {
        bed.append(bed.keyed("gone", "1"));
        bed.append(bed.keyed("a", "1"));
        bed.append(bed.keyed("a", "2"));
        closeSegment();
        damageBatchAt(0);

        compactFrom(1);

        assertThat(bed.readAll(1)).containsOnlyKeys(2L, 3L);
    }

    @Test
    void aBatchThatReachesIntoTheLogStays() throws IOException {
        bed.append(bed.keyed("gone", "1", "b", "1"));
        bed.append(bed.keyed("a", "1"));
        closeSegment();
        damageBatchAt(0);

        compactFrom(1);

        assertThat(bed.log.compactor().isUncleanable()).isTrue();
    }

    @Test
    void aSkippedMarkerAbortsNoLaterTransaction() throws IOException {
        bed.append(bed.keyed("a", "aborted").producer(PRODUCER, (short) 0, 0).transactional());
        long markerPosition = bed.log.sizeBytes();
        end(false);
        bed.append(bed.keyed("a", "committed").producer(PRODUCER, (short) 0, 1).transactional());
        end(true);
        closeSegment();
        damageBatchAt(markerPosition);

        compactFrom(2);

        assertThat(bed.log.compactor().isUncleanable()).isFalse();
        assertThat(bed.readAll(2)).containsEntry(2L, "committed");
    }
}
