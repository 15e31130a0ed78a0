package io.ottla.broker.data.partition;

import io.ottla.storage.log.partition.PartitionLog;

/** Keeps a broker from leading or following a partition whose log is not ready for it. Called on the partition's shard. */
@FunctionalInterface
public interface LeadGate {
    /**
     * Returns the leadership that holds for now: {@code decided}, or its {@linkplain Leadership#postponed postponed} form.
     * In the second case, the gate later passes the decision to {@link PartitionLifecycle#lead} again.
     */
    Leadership admit(PartitionLog log, TopicSettings settings, Leadership decided);
}
