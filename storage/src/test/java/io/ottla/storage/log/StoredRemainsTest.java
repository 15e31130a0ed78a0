package io.ottla.storage.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.repair.SegmentRepair;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.log.state.RebuildFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the files that release 1.4.0 leaves in a log after damage. {@link #main} made the samples, and they are never made
 * anew.
 */
class StoredRemainsTest {
    private static final String SEGMENT = "00000000000000000000.log";

    private final LogTestBed bed = LogTestBed.simulated(1);

    /** Writes the samples into the given folder. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        pack(withGivenUpRecord(), folder.resolve("given-up-1.4.0.zip"));
        pack(killedAtUnreadableEnd(), folder.resolve("unreadable-end-1.4.0.zip"));
        pack(withHiddenRebuild(), folder.resolve("rebuild-1.4.0.zip"));
    }

    private static void pack(LogTestBed logs, Path zip) throws IOException {
        SampleFiles.pack(logs.disk, List.of(logs.folder), "", zip);
    }

    /** The last byte of the second batch is damaged, and an operator gives up that batch. */
    private static LogTestBed withGivenUpRecord() throws IOException {
        RepairTestBed repaired = new RepairTestBed(1);
        LogTestBed logs = repaired.logs;
        logs.append("first");
        logs.append("damaged");
        long lastBit = Byte.SIZE * logs.log.sizeBytes() - 1;
        logs.append("last");
        logs.log.roll(logs.nowMs);
        logs.log.flushes().flushAll();
        logs.log.updateHighWatermark(3);
        logs.simulatedDisk().flipBit(logs.folder.resolve(SEGMENT), lastBit);
        repaired.scrub();

        SegmentRepair repair = logs.log.repairs().begin(logs.nowMs);
        for (Next next = repair.copy(); next != Next.SWAP; ) {
            next = next == Next.COPY ? repair.copy() : repair.leaveOut(2);
        }
        logs.log.repairs().finish(repair, 0, logs.nowMs);
        logs.deletions.takeAll().forEach(deletion -> deletion.run(logs.disk));
        logs.log.closing().close();
        return logs;
    }

    /** A start is killed after it has set aside a segment with a bad sector, and before the readable copy has its name. */
    private static LogTestBed killedAtUnreadableEnd() throws IOException {
        for (int step = 1; ; step++) {
            LogTestBed logs = LogTestBed.simulated(1).open();
            logs.append("first");
            logs.append("x".repeat(4 * SimulatedDisk.BAD_SECTOR_BYTES));
            long lastByte = logs.log.sizeBytes() - 1;
            logs.log.closing().close();
            SimulatedDisk disk = logs.simulatedDisk();
            disk.breakSector(logs.folder.resolve(SEGMENT), lastByte);
            disk.crashIn(disk.operations() + step);
            try {
                logs.recover(0, 0, false);
                throw new IllegalStateException("the log has a segment at each step");
            } catch (SimulatedCrash expected) {
                logs.disk = disk.afterKill();
            }
            if (!logs.names().contains(SEGMENT)) {
                return logs;
            }
        }
    }

    /** The log of {@link RebuildSample}, as it lies in a stray directory. {@link StoredLogsTest} reads this sample. */
    private static LogTestBed withHiddenRebuild() throws IOException {
        LogTestBed logs = LogTestBed.simulated(1);
        SampleFiles.unpack("rebuild-1.3.0.zip", logs.disk);
        RebuildFile.hide(logs.disk, logs.folder);
        return logs;
    }

    @Test
    void theLogKnowsTheFileOfItsGivenUpRecord() throws IOException {
        SampleFiles.unpack("given-up-1.4.0.zip", bed.disk);

        bed.open(0, 3, true);

        CutFile lost = new CutFile(1, 1_000_000, 2, 3, 0, CutFile.Reason.LOST);
        assertThat(bed.readAll(0)).isEqualTo(Map.of(0L, "first", 2L, "last"));
        assertThat(bed.log.cuts().files()).containsExactly(lost);
        assertThat(ISO_8859_1
                        .decode(bed.simulatedDisk().content(bed.folder.resolve(lost.name())))
                        .toString())
                .contains("damaged")
                .doesNotContain("first", "last");
    }

    @Test
    void aStartTakesTheReadableCopyForItsSegment() throws IOException {
        SampleFiles.unpack("unreadable-end-1.4.0.zip", bed.disk);

        bed.open(0, 0, false);

        assertThat(bed.readAll(0)).isEqualTo(Map.of(0L, "first"));
        assertThat(bed.names())
                .filteredOn(name -> name.contains(CutRecords.MARK))
                .hasSize(1);
    }
}
