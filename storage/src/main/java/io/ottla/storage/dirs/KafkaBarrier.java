package io.ottla.storage.dirs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;

/** An empty folder in a data folder. Kafka refuses to start beside it, since it is no partition's, and prints its name. */
public final class KafkaBarrier {
    public static final String NAME = "run_ottla_remote_export_before_starting_kafka";

    private KafkaBarrier() {}

    /** Creates or removes it, durably. Blocks. */
    public static void set(Disk disk, Path dataFolder, boolean isWanted) {
        Path barrier = dataFolder.resolve(NAME);
        try {
            // A data folder that has vanished must not return empty.
            if (disk.exists(barrier) == isWanted || !disk.exists(dataFolder)) {
                return;
            }
            if (isWanted) {
                disk.createFolders(barrier);
            } else {
                disk.delete(barrier);
            }
            disk.forceDirectory(dataFolder);
        } catch (IOException refused) {
            throw StorageFailure.of(dataFolder, "changing " + NAME, refused);
        }
    }
}
