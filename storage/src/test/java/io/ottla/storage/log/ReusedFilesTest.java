package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A recovery after a kill keeps the files that it can, but trusts none of their content. */
class ReusedFilesTest {
    private static final String SNAPSHOT = "00000000000000000003.snapshot";
    private static final String INDEX = "00000000000000000000.index";

    @Test
    void theSnapshotOfTheLastCleanStopStaysIfTheBatchesConfirmIt() {
        LogTestBed bed = killedAfterARestart();

        bed.open(0, 3, false);

        assertThat(bed.names()).contains(SNAPSHOT);
    }

    @Test
    void aSnapshotWithAnotherStateIsDeleted() throws IOException {
        LogTestBed bed = killedAfterARestart();
        AtomicFile.replace(bed.disk, bed.folder.resolve(SNAPSHOT), new ProducerSnapshot(List.of()).encode());

        bed.open(0, 3, false);

        assertThat(bed.names()).doesNotContain(SNAPSHOT);
    }

    @Test
    void aRebuiltIndexHasNoneOfTheOldBytes() throws IOException {
        LogTestBed sound = killedAfterARestart().open(0, 3, false);
        LogTestBed bed = killedAfterARestart();
        AtomicFile.replace(bed.disk, bed.folder.resolve(INDEX), ByteBuffer.allocate(800));

        bed.open(0, 3, false);

        assertThat(content(bed, INDEX)).isEqualTo(content(sound, INDEX));
    }

    /** The rebuild begins by deleting the transaction index. Only the empty time index shows that it did not end. */
    @Test
    void anInterruptedRebuildOfAFlushedSegmentIsRepeated() throws IOException {
        String aborted = "00000000000000000000.txnindex";
        boolean hasCrashed = true;
        for (int operation = 1; hasCrashed; operation++) {
            LogTestBed bed = withAnAbortedTransaction();
            ByteBuffer expected = content(bed, aborted);
            AtomicFile.replace(bed.disk, bed.folder.resolve(aborted), ByteBuffer.allocate(1));
            bed.simulatedDisk().crashIn(bed.simulatedDisk().operations() + operation);
            try {
                bed.recover(0, 2, true);
                hasCrashed = false;
            } catch (SimulatedCrash crash) {
                bed.disk = bed.simulatedDisk().afterKill();
                bed.recover(0, 2, true);
            }

            assertThat(content(bed, aborted)).isEqualTo(expected);
        }
    }

    private static LogTestBed withAnAbortedTransaction() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        copy(bed, bed.builder("a").producer(5, (short) 0, 0).transactional().build());
        copy(bed, LogTestBed.marker(5, (short) 0, false, bed.nowMs));
        bed.log.closing().close();
        return bed;
    }

    private static void copy(LogTestBed bed, ByteBuffer batch) {
        RecordBatch.at(batch, 0).stampBaseOffset(bed.log.logEndOffset());
        RecordBatch.at(batch, 0).stampLeaderEpoch(0);
        bed.stage(batch, AppendOrigin.REPLICATION);
        bed.log.write();
    }

    private static LogTestBed killedAfterARestart() {
        LogTestBed bed = LogTestBed.simulated(1).with("index.interval.bytes", 1).open();
        for (int sequence = 0; sequence < 5; sequence++) {
            if (sequence == 3) {
                bed.restart();
            }
            bed.append(bed.builder("value").producer(5, (short) 0, sequence));
        }
        bed.disk = bed.simulatedDisk().afterKill();
        return bed;
    }

    private static ByteBuffer content(LogTestBed bed, String name) throws IOException {
        Path file = bed.folder.resolve(name);
        return AtomicFile.read(bed.disk, file).orElseThrow();
    }
}
