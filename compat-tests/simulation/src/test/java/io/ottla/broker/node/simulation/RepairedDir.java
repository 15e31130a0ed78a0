package io.ottla.broker.node.simulation;

import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Prepares a simulated broker's failed data folder for the next start. At that start, the folder works again. */
final class RepairedDir {
    private RepairedDir() {}

    /**
     * Deletes a partition's log from the repaired folder if another folder also has a log of the partition. The other
     * log is newer, because this folder had failed. A broker that is in doubt would leave that choice to its operator.
     */
    static void removeDoubles(Disk disk, Path repaired, List<Path> dirs) {
        try {
            for (Path other : dirs) {
                for (String name : disk.list(other)) {
                    Path old = repaired.resolve(name);
                    if (!other.equals(repaired)
                            && PartitionFolder.parse(name).isPresent()
                            && isLog(disk, old)
                            && isLog(disk, other.resolve(name))) {
                        for (String file : disk.list(old)) {
                            disk.delete(old.resolve(file));
                        }
                        disk.delete(old);
                    }
                }
            }
            disk.forceDirectory(repaired);
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    /** True if the folder has files. A kill can leave an empty folder behind, which is no log. */
    private static boolean isLog(Disk disk, Path folder) throws IOException {
        return disk.stat(folder).kind() == Disk.Kind.FOLDER
                && !disk.list(folder).isEmpty();
    }
}
