package io.ottla.broker.data.partition;

import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import java.util.Optional;

/**
 * The records below the local starts of one shard's logs. No method blocks. After an answer that is not ready, the
 * partition soon counts as {@linkplain ProgressWaits#changed changed}. Owned by the shard.
 */
public interface RemoteRecords {
    Arrival<Batches> batchesAt(Partition partition, long offset, Isolation isolation);

    /** Finds a record, or the offset from which the search goes on. */
    Arrival<TimestampSearch> firstAtOrAfter(Partition partition, long timestampMs, long fromOffset);

    /** The first record with the largest timestamp of both tiers, given that of the local one. */
    Arrival<Optional<FoundOffset>> maxTimestamp(Partition partition, Optional<FoundOffset> local);

    /** Runs {@code retry} once, when it is worth asking again. That is within a fraction of a second. */
    void whenChanged(Runnable retry);

    /** True if this broker lacks the cluster's store, or has failed to reach it for a while. */
    boolean isOutOfReach();

    /** Counts bytes that go to a consumer against the broker's quota. */
    void charge(int bytes);

    /** The time that even an impatient fetch waits for a download. */
    int fetchWaitMs();

    /** The time limit of a search whose request names none. */
    long searchTimeoutMs();
}
