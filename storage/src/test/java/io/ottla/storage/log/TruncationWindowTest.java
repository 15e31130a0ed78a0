package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the time in which a log is truncated in memory, while its files still have the removed records. */
class TruncationWindowTest {
    @Test
    void theEndOfDamageIsReportedOnlyWhenItsFileIsGone() throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).open();
        for (int offset = 0; offset < 12; offset++) {
            bed.append("value");
            if (offset % 4 == 3) {
                bed.log.roll(bed.nowMs);
            }
        }
        bed.log.flushes().flushAll();
        bed.log.health().noteDamage(5, 6);
        List<Boolean> hadFileAtReport = new ArrayList<>();
        bed.log.health().watch(() -> hadFileAtReport.add(bed.names().contains("00000000000000000004.log")));

        bed.log.truncateTo(2, bed.nowMs);

        assertThat(hadFileAtReport).containsExactly(false);
    }

    /** With a bad sector in the time index, the log finds its largest timestamp in the batches. */
    @Test
    void theLargestTimestampIsThatOfARemainingRecord() throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).with("index.interval.bytes", 1).open();
        for (int offset = 0; offset < 40; offset++) {
            bed.nowMs += 10;
            bed.append("value");
        }
        bed.restart();
        bed.simulatedDisk().breakSector(bed.folder.resolve("00000000000000000000.timeindex"), 130);

        bed.log.truncateTo(30, bed.nowMs);
        bed.log.updateHighWatermark(30);

        assertThat(bed.log.search().maxTimestamp().map(found -> found.offset())).contains(29L);
    }
}
