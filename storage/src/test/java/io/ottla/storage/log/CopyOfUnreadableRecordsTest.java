package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.cut.CutTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A truncation and a move destroy the bytes that they have copied, so a read error that passes must not spoil the copy. */
class CopyOfUnreadableRecordsTest {
    private static final Path OTHER_FOLDER = Path.of("/other").toAbsolutePath();

    private final LogTestBed bed = LogTestBed.simulated(1);

    @BeforeEach
    void appendThreeRecords() {
        bed.open();
        bed.append("a");
        bed.append("b".repeat(10_000));
        bed.append("c");
        bed.log.flushes().flushAll();
    }

    @Test
    void aTruncationFailsWhileTheDiskRefusesAllReads() {
        CutTask task = beginTruncation();
        refuseReads(Integer.MAX_VALUE);

        assertThatThrownBy(() -> task.run(bed.disk))
                .isInstanceOf(StorageFailure.class)
                .hasStackTraceContaining("cannot read any file");
    }

    @Test
    void aTruncationKeepsTheRecordsBehindAReadErrorThatPasses() throws IOException {
        CutTask task = beginTruncation();
        refuseReads(2);

        finish(task);

        assertThat(LogTestBed.records(keptBytes()))
                .extracting(record -> record.offset())
                .containsExactly(1L, 2L);
    }

    @Test
    void aTruncationGoesOnAtALastingBadSector() throws IOException {
        CutTask task = beginTruncation();
        bed.simulatedDisk().breakSector(bed.folder.resolve("00000000000000000000.log"), 5_000);

        finish(task);

        assertThat(bed.log.logEndOffset()).isEqualTo(1);
        assertThat(StandardCharsets.ISO_8859_1.decode(keptBytes()).toString()).contains(Sectors.FILLER);
    }

    @Test
    void aTruncationFailsIfTheDiskBeginsToRefuseAllReadsAfterABadSector() throws IOException {
        CutTask task = beginTruncation();
        Path segment = bed.folder.resolve("00000000000000000000.log");
        bed.simulatedDisk().breakSector(segment, 5_000);
        AtomicInteger reads = new AtomicInteger();
        bed.simulatedDisk().inject((operation, path) -> {
            reads.addAndGet(operation == SimulatedDisk.Operation.READ ? 1 : 0);
            return Optional.empty();
        });
        task.run(bed.disk);

        for (int delivered = 0; delivered < reads.get(); delivered++) {
            AtomicInteger left = new AtomicInteger(delivered);
            bed.simulatedDisk()
                    .inject((operation, path) ->
                            operation == SimulatedDisk.Operation.READ && left.getAndDecrement() <= 0
                                    ? Optional.of(new IOException("Input/output error"))
                                    : Optional.empty());

            assertThatThrownBy(() -> task.run(bed.disk), "after %d reads", delivered)
                    .isInstanceOf(StorageFailure.class);
        }
    }

    @Test
    void aMoveFailsWhileTheDiskRefusesToReadTheKeptRecords() throws IOException {
        finish(beginTruncation());
        bed.disk.createFolders(OTHER_FOLDER);
        refuseReads(Integer.MAX_VALUE);

        assertThatThrownBy(() -> CutRecords.copyAll(bed.disk, bed.folder, OTHER_FOLDER))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("cannot read any file");
    }

    private CutTask beginTruncation() {
        return bed.log.cuts().begin(1, CutFile.Reason.DIVERGED, bed.nowMs);
    }

    private void finish(CutTask task) {
        task.run(bed.disk);
        bed.log.cuts().finish(task, bed.nowMs);
        bed.log.cuts().complete();
    }

    private void refuseReads(int count) {
        AtomicInteger left = new AtomicInteger(count);
        bed.simulatedDisk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.READ && left.getAndDecrement() > 0
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
    }

    private ByteBuffer keptBytes() throws IOException {
        Path file = bed.folder.resolve(bed.log.cuts().files().getFirst().name());
        return AtomicFile.read(bed.disk, file).orElseThrow();
    }
}
