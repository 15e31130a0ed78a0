package io.ottla.broker.data.logs;

import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.log.StorageFailure;
import java.util.List;

/** Learns that data folders have failed. Called on the {@link KeeperThread}, which owns the data folders. */
public interface OfflineDirs {
    /**
     * A data folder has failed. The broker does not use it again before the next start. Called again for a replica
     * that was moving, if its log is in the failed folder when the move ends.
     *
     * @param replicas the replicas in the folder, and those that lie in another folder than the metadata says. The
     *     controller must learn both before it learns of the failure. Otherwise, it could conclude that a replica which
     *     has just left the folder has lost its records
     */
    void failed(LogDir dir, List<Assignment> replicas);

    /** The last data folder has failed, so the broker has nothing to serve. */
    void noneLeft(StorageFailure last);

    /** The folder of the metadata log was removed or unmounted. The node would confirm changes that no disk has. */
    default void metadataDirGone(StorageFailure failure) {
        noneLeft(failure);
    }
}
