package io.ottla.broker.tier;

import io.ottla.broker.data.partition.Partition;
import java.util.function.Consumer;

/** Tries whether another replica can deliver a record. Called and answered on the partition's shard. */
public interface ReplicaReads {
    enum Answer {
        DELIVERED,
        /** The replica finds the record in neither tier. */
        MISSING,
        /** The replica is silent, too slow, or refuses for another reason. */
        UNKNOWN
    }

    void read(Partition partition, int brokerId, long offset, Consumer<Answer> then);
}
