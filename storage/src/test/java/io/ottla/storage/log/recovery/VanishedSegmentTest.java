package io.ottla.storage.log.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The index of segment 3 lies between two segments, and its {@code .log} file is gone. */
class VanishedSegmentTest {
    private static final Path FOLDER = Path.of("/data/t-0").toAbsolutePath();

    @ParameterizedTest
    @CsvSource(textBlock = """
            # further files, is a loss
            3.timeindex,                              true
            3.log.deleted,                            false
            3.log.deleted 3.index.deleted,            true
            3.log.deleted 3.index.deleted 0.log.swap, false
            """)
    void onlyAnInterruptedDeletionExplainsIt(String further, boolean isLoss) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        disk.createFolders(FOLDER);
        for (String name : ("0.log 3.index 7.log " + further).split(" ", -1)) {
            disk.open(FOLDER.resolve("0".repeat(19) + name), Disk.Mode.CREATE).close();
        }

        LeftoverFiles.Remains remains = new LeftoverFiles(disk, FOLDER).clear(disk.list(FOLDER));

        assertThat(remains.vanished().contains(3L)).isEqualTo(isLoss);
    }
}
