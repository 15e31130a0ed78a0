package io.ottla.broker.data.logs;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.TopicPartition;
import java.util.List;

/** Tells the controller that a replica with an open log steps aside, or returns. Safe from any thread. */
public final class AsideReports {
    private final FolderStatus status;
    private final UrgentTasks keeper;

    AsideReports(FolderStatus status, UrgentTasks keeper) {
        this.status = status;
        this.keeper = keeper;
    }

    /**
     * Reports the replica in {@code LOST}, if the partition is still in this epoch. It stays
     * there even if its log moves to another data folder.
     *
     * @param successors see {@link Assignment#successors}
     */
    public void stepAside(ReplicaId replica, int partitionEpoch, ReplicaList successors) {
        Assignment report = ReplicaDirs.inLost(replica, partitionEpoch, successors);
        keeper.execute(() -> status.report(status.replicaDirs().stepAside(report)));
    }

    /** Like {@link #stepAside}, but does not wait for the keeper, which may be waiting for the same disk. */
    public void leaveSlowDisk(ReplicaId replica, int partitionEpoch, ReplicaList successors) {
        status.report(List.of(ReplicaDirs.inLost(replica, partitionEpoch, successors)));
        stepAside(replica, partitionEpoch, successors);
    }

    /** Reports the replica in its data folder, unless its log has failed meanwhile. */
    public void comeBack(ReplicaId replica, TopicPartition name) {
        keeper.execute(() -> status.report(status.replicaDirs().comeBack(replica, name)));
    }
}
