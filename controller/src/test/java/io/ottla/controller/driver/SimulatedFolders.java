package io.ottla.controller.driver;

import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;

/** Makes the new disks of a {@link SimulatedController}. */
final class SimulatedFolders {
    static final Path FOLDER = Path.of("/data");
    static final MetadataFolder METADATA = new MetadataFolder(FOLDER);

    private SimulatedFolders() {}

    static SimulatedDisk empty(long seed) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(seed);
        disk.createFolders(FOLDER);
        disk.forceDirectory(FOLDER.getParent());
        return disk;
    }

    /** @param voters none for static voters, and for a node that joins */
    static SimulatedDisk formatted(long seed, VoterSet voters) throws IOException {
        SimulatedDisk disk = empty(seed);
        disk.createFolders(METADATA.log());
        new ClusterFormat(disk, METADATA).write(voters, FeaturePolicy.CURRENT, 0);
        disk.forceDirectory(METADATA.log());
        disk.forceDirectory(FOLDER);
        return disk;
    }
}
