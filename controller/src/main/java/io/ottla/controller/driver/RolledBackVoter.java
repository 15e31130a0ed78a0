package io.ottla.controller.driver;

import io.ottla.controller.raft.Forgotten;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** Prepares the start of a controller whose data folder is an old copy. The controller cannot tell that by itself. */
public final class RolledBackVoter {

    private RolledBackVoter() {}

    /**
     * Makes the controller hear the others before it votes, as one with an empty log does. Its node must be stopped.
     * Returns false if the folder has no election to forget.
     */
    public static boolean forgetElection(Disk disk, Path dataFolder) throws IOException {
        MetadataFolder folder = new MetadataFolder(dataFolder);
        if (!disk.delete(folder.quorumState())) {
            return false;
        }
        disk.forceDirectory(folder.log());
        return true;
    }

    /**
     * Notes that all controllers are rolled back, so that no log has the latest decisions. Clients know these decisions,
     * and so may a broker whose snapshot is newer. The next leader therefore lets epochs and producer ids skip ahead. Does
     * nothing in a log directory without the metadata log.
     */
    public static void noteLostDecisions(Disk disk, Path dataFolder) throws IOException {
        MetadataFolder folder = new MetadataFolder(dataFolder);
        if (disk.exists(folder.log())) {
            new CatchingUpFile(disk, folder).write(Forgotten.ALL_ROLLED_BACK);
        }
    }
}
