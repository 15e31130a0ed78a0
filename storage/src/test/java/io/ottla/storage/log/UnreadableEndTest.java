package io.ottla.storage.log;

import static io.ottla.storage.disk.sim.SimulatedDisk.BAD_SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start never destroys bytes of a segment that it cannot read, since the read error may pass. */
class UnreadableEndTest {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final String LONG_VALUE = "x".repeat(4 * BAD_SECTOR_BYTES);

    private LogTestBed bed = LogTestBed.simulated(1).open();
    private final Path segment = bed.folder.resolve(SEGMENT);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSmallSegmentKeepsItsRecordsWhileTheDiskRefusesAllReads(boolean isClean) {
        bed.append("small");
        bed.log.closing().close();
        refuseReads(path -> true);

        assertThatThrownBy(() -> bed.recover(0, 1, isClean)).isInstanceOf(StorageFailure.class);
        refuseReads(path -> false);

        assertThat(bed.open(0, 1, false).readAll(0).values()).containsExactly("small");
    }

    @Test
    void theRecordsStayInTheLogIfTheErrorPassesDuringTheStart() {
        bed.append("small");
        bed.log.closing().close();
        AtomicInteger reads = new AtomicInteger();
        refuseReads(path -> path.equals(segment) && reads.incrementAndGet() <= 2);

        assertThatThrownBy(() -> bed.recover(0, 0, false)).isInstanceOf(StorageFailure.class);

        assertThat(bed.open(0, 0, false).readAll(0).values()).containsExactly("small");
    }

    @Test
    void theLogGoesOnBeforeALastingBadSectorAndKeepsTheWholeFile() throws IOException {
        ByteBuffer written = breakLastBatch();

        bed.open(0, 0, false).append("next");

        assertThat(bed.readAll(0).values()).containsExactly("first", "next");
        assertThat(keptFile()).isEqualTo(written);
    }

    @Test
    void aBadSectorBehindATornBatchIsKeptToo() throws IOException {
        bed.append("first");
        long tornAt = bed.log.sizeBytes();
        bed.append(LONG_VALUE);
        bed.log.closing().close();
        try (DiskFile file = bed.disk.open(segment, Disk.Mode.WRITE)) {
            file.write(tornAt, ByteBuffer.allocate(20));
        }
        ByteBuffer written = bed.simulatedDisk().content(segment);
        bed.simulatedDisk().breakSector(segment, written.limit() - 1);

        bed.open(0, 0, false);

        assertThat(keptFile()).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashAtAnyStepLosesNeitherTheReadableRecordsNorTheFile(boolean losesPower) throws IOException {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            bed = LogTestBed.simulated(step).open();
            ByteBuffer written = breakLastBatch();
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            try {
                bed.recover(0, 0, false);
                hasCrashed = false;
            } catch (SimulatedCrash expected) {
                bed.nowMs++;
            }
            bed.disk = losesPower ? disk.afterPowerLoss() : disk.afterKill();

            assertThat(bed.open(0, 0, false).readAll(0).values()).containsExactly("first");
            assertThat(keptFile()).isEqualTo(written);
        }
    }

    /** A compaction has entered its segment into the list, and has deleted the old one. */
    @Test
    void aListedSegmentThatLacksItsFinalNameIsNotDeleted() throws IOException {
        bed.append("first");
        bed.log.roll(bed.nowMs);
        bed.append("second");
        bed.log.closing().close();
        bed.recoverReplica(2, true);
        Path swap = bed.folder.resolve(SEGMENT + ".swap");
        bed.disk.rename(segment, swap);
        refuseReads(swap::equals);

        assertThatThrownBy(() -> bed.recoverReplica(2, false)).isInstanceOf(StorageFailure.class);
        refuseReads(path -> false);

        assertThat(bed.own(bed.recoverReplica(2, false)).readAll(0).values()).containsExactly("first", "second");
    }

    /** Returns the bytes of the segment. */
    private ByteBuffer breakLastBatch() throws IOException {
        bed.append("first");
        bed.append(LONG_VALUE);
        bed.log.closing().close();
        ByteBuffer written = bed.simulatedDisk().content(segment);
        bed.simulatedDisk().breakSector(segment, written.limit() - 1);
        return written;
    }

    /** The bytes of the only file beside the log, once the disk delivers them again. */
    private ByteBuffer keptFile() throws IOException {
        List<String> kept = bed.names().stream()
                .filter(name -> name.contains(CutRecords.MARK))
                .toList();
        assertThat(kept).hasSize(1);
        Path file = bed.folder.resolve(kept.getFirst());
        bed.simulatedDisk().healSectors(file);
        return bed.simulatedDisk().content(file);
    }

    private void refuseReads(Predicate<Path> isRefused) {
        bed.simulatedDisk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.READ && isRefused.test(path)
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
    }
}
