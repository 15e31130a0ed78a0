package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The copy of a log has the same records, start and end. */
class LogCopyTest {
    private final LogTestBed source = LogTestBed.simulated(1).with("segment.bytes", 500);
    private final LogTestBed target =
            new LogTestBed(source.disk, Path.of("/other").toAbsolutePath());
    private LogCopy copy;

    @BeforeEach
    void open() {
        source.open();
        target.open();
        copy = new LogCopy(target.log, new LogEnvironment(target.files, target.deletions, new Random(1)));
    }

    @Test
    void copiesBatchesLargerThanTheLoweredSegmentSize() throws IOException {
        source.append("a");
        source.append("b".repeat(300));
        source.append("c");
        target.with("segment.bytes", 200);
        target.log.configure(target.config());
        copyAll();
        assertThat(target.readAll(0)).isEqualTo(source.readAll(0)).hasSize(3);
    }

    @Test
    void reachesTheLogEndAfterAGap() throws IOException {
        source.append("a", "b");
        source.log.skipTo(10, source.nowMs);
        copyAll();
        assertThat(copy.endOffset()).isEqualTo(10);
        assertThat(target.readAll(0)).containsOnlyKeys(0L, 1L);
        source.append("c");
        copyAll();
        assertThat(target.readAll(0)).isEqualTo(source.readAll(0)).containsOnlyKeys(0L, 1L, 10L);
    }

    /** A follower with a record of the first epoch at offset 1 must still be told to truncate that record. */
    @Test
    void keepsTheStartOfAnEpochWithinAGap() throws IOException {
        source.log.stage(source.replicated(0, 0, "a"), AppendOrigin.REPLICATION, 0, source.nowMs);
        source.log.epochs().assign(1, 1);
        source.log.stage(source.replicated(3, 1, "b"), AppendOrigin.REPLICATION, 1, source.nowMs);
        source.log.write();
        copyAll();
        copy.addMarksOf(source.log);
        assertThat(target.log.endOffsetForEpoch(0).endOffset()).isEqualTo(1);
    }

    @Test
    void copiesALogWithoutRecordsFromItsStart() throws IOException {
        source.log.skipTo(10, source.nowMs);
        copyAll();
        assertThat(copy.endOffset()).isEqualTo(10);
        assertThat(target.log.logStartOffset()).isZero();
    }

    @Test
    void restartingTheCopyDeletesItsOldFiles() throws IOException {
        source.append("a", "b");
        copyAll();
        copy.restartAt(1, source.nowMs);
        assertThat(target.names()).noneMatch(name -> name.endsWith(".deleted"));
    }

    private void copyAll() throws IOException {
        long end = source.log.logEndOffset();
        for (int i = 0; i < 100 && copy.endOffset() < end; i++) {
            long from = copy.endOffset();
            LogSlice slice = (LogSlice) source.log.read(from, 1, AtLeast.ONE_BATCH, end);
            copy.add(slice, from, end, source.nowMs);
            slice.release();
        }
        assertThat(copy.endOffset()).isEqualTo(end);
    }
}
