package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.batch.BatchBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a log of release 2.0.0 whose two segments have old records, which arrived on the days 1,000 and 1,002. {@link #main}
 * made the sample, and it is never made anew.
 */
class StoredArrivalsTest {
    private static final long DAY_MS = 86_400_000;

    private final LogTestBed bed = LogTestBed.simulated(1).with("retention.ms", 7 * DAY_MS);

    /** Writes a sample into the given file. */
    public static void main(String[] arguments) throws IOException {
        LogTestBed logs = LogTestBed.simulated(1);
        logs.notesArrivals = true;
        logs.open();
        for (int day : List.of(1_000, 1_002)) {
            logs.nowMs = day * DAY_MS;
            logs.stage(new BatchBuilder().append(1_000, null, new byte[1]).build());
            logs.log.write();
            logs.log.roll(logs.nowMs);
        }
        logs.log.closing().close();
        SampleFiles.pack(logs.disk, List.of(logs.folder), "", Path.of(arguments[0]));
    }

    private long startAt(long nowMs) {
        bed.log.retention().apply(nowMs);
        return bed.log.logStartOffset();
    }

    @Test
    void eachRecordExpiresAWeekAfterItsArrival() throws IOException {
        SampleFiles.unpack("arrivals-2.0.0.zip", bed.disk);
        bed.notesArrivals = true;
        bed.nowMs = 1_003 * DAY_MS;
        bed.open(0, 2, true).log.updateHighWatermark(2);

        assertThat(startAt(1_007 * DAY_MS)).isZero();
        assertThat(startAt(1_007 * DAY_MS + 1)).isEqualTo(1);
        assertThat(startAt(1_009 * DAY_MS)).isEqualTo(1);
        assertThat(startAt(1_009 * DAY_MS + 1)).isEqualTo(2);
    }
}
