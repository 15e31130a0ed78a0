package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.LogPast;
import java.util.function.Consumer;

/** Lets a follower skip the records that are in tiered storage. Called and answered on the partition's shard. */
public interface RemoteRecords {
    /** True if the follower is empty, and skips even the uploaded records that its leader has on disk (KIP-1023). */
    boolean skipsAllUploads(Partition partition);

    /** Finds the place where the follower goes on copying. Calls {@code found}, or {@code failed} with the reason. */
    void findPast(Partition partition, Consumer<LogPast> found, Consumer<String> failed);
}
