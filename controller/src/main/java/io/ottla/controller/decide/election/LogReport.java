package io.ottla.controller.decide.election;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;

/**
 * A replica's log while its partition has no leader, is about to lose a replica or its leader, or has a {@link DamagedLeader}.
 *
 * @param partitionEpoch the report holds in this epoch only. The leader epoch would not do: it stays the same when a
 *     replica goes offline and returns with another log
 * @param isCatchingUp true if the followers of a leader that hands over still copy, so that the election is to wait
 */
public record LogReport(PartitionId id, int partitionEpoch, LogSummary log, boolean isCatchingUp) {
    public LogReport(PartitionId id, int partitionEpoch, LogSummary log) {
        this(id, partitionEpoch, log, false);
    }

    /** Tells if the report is about the present state of such a partition. */
    public boolean holdsIn(TopicsImage topics) {
        PartitionRegistration partition = id.in(topics);
        return partition != null
                && (!partition.hasLeader()
                        || !partition.removingReplicas().isEmpty()
                        || partition.isr().size() == 1
                        || partition.isHandingOver())
                && partition.partitionEpoch() == partitionEpoch
                && partition.replicas().contains(log.replica());
    }
}
