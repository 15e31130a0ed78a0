package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file of a rebuild keeps Kafka from starting, since its name ends in {@code .snapshot}. Only a log in use needs that. */
class UnusedRebuildTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final String REBUILD = "rebuild-4-9-0-0-let_ottla_finish_before_starting_kafka.snapshot";
    private static final Path LOG = DirsTestBed.A.resolve("t-0");

    private final DirsTestBed bed = new DirsTestBed();

    @ParameterizedTest
    @ValueSource(strings = {"t-0.1-stray", "t-0.1-delete"})
    void aCleanStopHidesTheFileOnlyInUnusedLogs(String name) throws Exception {
        Path unused = DirsTestBed.A.resolve(name);
        try (LogDirs dirs = bed.open()) {
            bed.write(unused.resolve(REBUILD), "");
            bed.write(LOG.resolve(REBUILD), "");
            dirs.markCleanShutdown(1, Set.of());
        }

        assertThat(bed.disk.list(unused)).containsExactly(REBUILD + ".unused");
        assertThat(bed.disk.list(LOG)).containsExactly(REBUILD);
    }

    @Test
    void aLogThatIsSetAsideAndAdoptedHasTheFileAgain() throws Exception {
        bed.open().close();
        bed.write(LOG.resolve(REBUILD), "");
        try (StoppedFolder stopped = StoppedFolder.lock(bed.disk, DirsTestBed.A).orElseThrow()) {
            Path stray = stopped.setAside(PARTITION, new Uuid(1, 1));
            assertThat(bed.disk.list(stray)).containsExactly(REBUILD + ".unused");

            stopped.forgetOffsets(List.of(PARTITION));
            stopped.adopt(stray, PARTITION);
        }

        assertThat(bed.disk.list(LOG)).containsExactly(REBUILD);
    }
}
