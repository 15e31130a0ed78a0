package io.ottla.controller.driver;

import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.AtomicFile;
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

    /** A disk with the files that {@code running} has now, as a snapshot of its volume has them. */
    static SimulatedDisk snapshotOf(SimulatedDisk running, long seed) throws IOException {
        SimulatedDisk snapshot = empty(seed);
        snapshot.createFolders(METADATA.log());
        for (String name : running.list(METADATA.log())) {
            Path file = METADATA.log().resolve(name);
            AtomicFile.replace(snapshot, file, running.content(file));
        }
        snapshot.forceDirectory(FOLDER);
        return snapshot;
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
