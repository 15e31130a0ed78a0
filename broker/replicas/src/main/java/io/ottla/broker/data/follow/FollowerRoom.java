package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.wire.batch.RecordBatch;
import java.util.Optional;

/**
 * Tells if a follower's data folder has room for a change. The more the cluster depends on the change, the more of the
 * disk's reserve it may use. A refusal is {@link Fault.Plain#NO_ROOM}.
 */
final class FollowerRoom {
    private FollowerRoom() {}

    /** The state that replaces the records in tiered storage may use none of the reserve. It counts as written. */
    static boolean admits(Partition partition, LogPast past, long nowMs) {
        return partition.admits(past.sizeBytes(), false, nowMs);
    }

    /**
     * On a leader, the records of coordinators, including transaction markers, may use most of the reserve. A follower
     * must do the same, or these records may never be committed. The batch counts as written.
     */
    static boolean admits(Partition partition, RecordBatch batch, long nowMs) {
        boolean isOfCoordinator =
                batch.isControl() || InternalTopics.contains(partition.name().topic());
        return partition.admits(batch.sizeInBytes(), isOfCoordinator, nowMs);
    }

    /** A cut may use all but the last bytes of the reserve. Returns the disk's refusal, which may be no shortage. */
    static Optional<StorageFailure> refusalOfCut(Partition partition, Disk disk) {
        return CutTask.lackOfRoom(disk, partition.log().folder());
    }

    /** A restart frees room, so its new segment may use as much as a cut. */
    static boolean admitsRestart(Partition partition, Disk disk) {
        return refusalOfCut(partition, disk).filter(Shortage.class::isInstance).isEmpty();
    }
}
