package io.ottla.storage.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.remote.Bucket;
import io.ottla.storage.remote.RemoteKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnfinishedPutsTest {
    @ParameterizedTest
    @CsvSource({"orders-A4S1LJr8S5-asNwlfDOG7A/0, false", "ottla, false", "backups/0, true"})
    void onlyThoseOfOtherProgramsStay(String folder, boolean stays) throws IOException {
        Disk disk = new SimulatedDisk(1);
        Path root = Path.of("/store");
        Path file = root.resolve(folder).resolve("1.unfinished");
        disk.createFolders(file.getParent());
        disk.open(file, Disk.Mode.CREATE).close();

        new Bucket(new FolderStore(disk, root, new Random(1)), new RemoteKeys("")).dropUnfinished(Long.MAX_VALUE);

        assertThat(disk.exists(file)).isEqualTo(stays);
    }
}
