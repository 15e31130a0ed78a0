package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.storage.log.read.LogSlice;

/** A partition's batches from {@code startOffset} on, as a share group with these settings reads them. */
record SharedBatches(Partition partition, Batches batches, long startOffset, QueueSettings settings) {
    /** Charges a slice to the quota of tiered storage. Returns false, and releases it, if it must not be used. */
    boolean admit(LogSlice slice, RecordSources sources) {
        // Another replica may know how a transaction has ended, where this one has lost its marker.
        boolean needsOutcomes = settings.isolation() == Isolation.LAST_STABLE
                && partition.leadership().replicated()
                && !partition.settings().acceptsLoss();
        if (needsOutcomes && batches.mayLackMarker(slice)) {
            slice.release();
            return false;
        }
        if (sources.isRemote(partition, startOffset)) {
            sources.remote().charge(slice.sizeInBytes());
        }
        return true;
    }
}
