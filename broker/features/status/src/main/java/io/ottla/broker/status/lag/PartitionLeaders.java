package io.ottla.broker.status.lag;

import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.List;

/** Tells where partitions end, and how old their batches are. The methods wait for the answers. */
interface PartitionLeaders extends LagAges.Headers {
    /**
     * Returns the offset after the last record that consumers may read. Partitions with an error are left out.
     *
     * @throws IOException when the leader does not answer
     */
    PartitionReads.Offsets ends(int leader, List<TopicPartition> partitions) throws IOException;

    /** Like {@link #ends}, for the first offsets. */
    PartitionReads.Offsets starts(int leader, List<TopicPartition> partitions) throws IOException;
}
