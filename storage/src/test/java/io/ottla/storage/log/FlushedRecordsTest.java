package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recovery never removes a flushed record, whatever is wrong with the files around it. */
class FlushedRecordsTest {
    private static final int RECORDS = 60;

    @Test
    void keepsTheSegmentsAfterADamagedOne() throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).with("segment.bytes", 700).open();
        for (int i = 0; i < RECORDS; i++) {
            bed.append("value " + i);
        }
        bed.log.closing().close();
        String second = logs(bed).get(1);
        long batchBytes = bed.batch("value 1").remaining();
        bed.simulatedDisk().flipBit(bed.folder.resolve(second), 8 * (batchBytes + 9));
        bed.disk.delete(bed.folder.resolve(second.replace(".log", ".timeindex")));

        bed.open(0, RECORDS, true);

        assertThat(bed.log.logEndOffset()).isEqualTo(RECORDS);
        assertThat(logs(bed)).hasSizeGreaterThan(5);
    }

    @Test
    void keepsTheSegmentsAfterATornOneBeforeTheLogStart() {
        for (int seed = 0; seed < 100; seed++) {
            LogTestBed bed =
                    LogTestBed.simulated(seed).with("index.interval.bytes", 100).open();
            for (int i = 0; i < RECORDS; i++) {
                bed.append("value " + i);
                if (i == 29) {
                    bed.log.roll(bed.nowMs);
                }
            }
            bed.log.updateHighWatermark(RECORDS);
            bed.log.advanceLogStartOffset(40);
            bed.log.flushes().flushAll();

            bed.disk = bed.simulatedDisk().afterPowerLoss();
            bed.open(40, bed.log.recoveryPoint(), false);

            assertThat(bed.readAll(40)).as("seed %d", seed).hasSize(20);
            assertThat(bed.log.logEndOffset()).as("seed %d", seed).isEqualTo(RECORDS);
        }
    }

    private static List<String> logs(LogTestBed bed) {
        return bed.names().stream().filter(name -> name.endsWith(".log")).toList();
    }
}
