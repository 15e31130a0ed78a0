package io.ottla.broker.data.logs;

import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.log.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Notes what a {@link SimulatedBroker} tells about data folders that have failed. */
public final class FolderFailures implements OfflineDirs {
    public final List<LogDir> dirs = new ArrayList<>();
    /** The replicas that the controller must learn of before it learns of the failures. */
    public final List<Assignment> reported = new ArrayList<>();
    /** The failure of the last data folder; empty while one is online. */
    public Optional<StorageFailure> last = Optional.empty();

    @Override
    public void failed(LogDir dir, List<Assignment> replicas) {
        dirs.add(dir);
        reported.addAll(replicas);
    }

    @Override
    public void noneLeft(StorageFailure failure) {
        last = Optional.of(failure);
    }

    /** The reported replicas that are in a failed folder. */
    List<Assignment> lost() {
        return reported.stream()
                .filter(replica -> dirs.stream().anyMatch(dir -> dir.id().equals(replica.directory())))
                .toList();
    }
}
