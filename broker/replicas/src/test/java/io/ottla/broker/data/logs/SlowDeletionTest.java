package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.environment.PendingDeletions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The keeper stays free for other tasks while a slow disk deletes files. */
class SlowDeletionTest {
    private long nowMs;

    @Test
    void aStepEndsAfterFiftyMilliseconds() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        Path folder = Path.of("/data/gone").toAbsolutePath();
        disk.createFolders(folder);
        for (int i = 0; i < 500; i++) {
            disk.open(folder.resolve(i + ".index"), Disk.Mode.CREATE).close();
        }
        disk.inject((operation, path) -> {
            nowMs += 5;
            return Optional.empty();
        });
        DeletionSteps steps = new DeletionSteps(disk, new SimulatedThreads(() -> nowMs).keeper(), failure -> {
            throw failure;
        });

        steps.add(new PendingDeletions.Deletion(folder.getParent(), List.of(folder), 0));

        assertThat(nowMs).isBetween(50L, 60L);
    }
}
