package io.ottla.broker.tier;

import io.ottla.storage.remote.RemoteListing;
import java.util.Optional;

/** The work of a partition's leader on the bucket. Owned by the shard. */
interface Duty {
    /** Brings the log and the listing in line with each other. Called at each step, also while a job runs. */
    default void observe() {}

    /** Begins the next job, if one is due. Called only if none runs, and the broker may write. */
    void work(RemoteListing listing);

    default Optional<TierSnapshot.Led> figures() {
        return Optional.empty();
    }
}
