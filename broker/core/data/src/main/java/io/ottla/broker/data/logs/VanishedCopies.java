package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.OpeningFailure;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an empty log from leading a partition whose chosen copy has vanished from the bin. The followers would truncate
 * the copies that they have adopted. Owned by the {@link KeeperThread}.
 *
 * <ol>
 *   <li>The replica is reported as lost, and gets no log until the metadata shows that report.
 *   <li>The replica gets an empty log, which {@link ReplicaDirs} reports as it would on a replaced disk.
 *   <li>The controller compares the logs of all replicas, and elects the best one.
 * </ol>
 */
final class VanishedCopies {
    private static final Logger LOG = LoggerFactory.getLogger(VanishedCopies.class);
    private static final String WHY_OFFLINE =
            "its copy has vanished from the bin, and the controller has yet to look for another leader";

    private final ClusterViews views;
    private final FolderStatus status;
    private final Set<ReplicaId> reported = new HashSet<>();

    VanishedCopies(ClusterViews views, FolderStatus status) {
        this.views = views;
        this.status = status;
    }

    /** True if a replica must not get an empty log yet. The caller asks again later. */
    boolean postpones(TopicPartition name, Uuid topicId, LogBin bin) {
        ClusterView view = views.current();
        PartitionRegistration partition = view.image().topics().partition(topicId, name.partition());
        if (bin == LogBin.NONE
                || !view.hosts(partition)
                || partition.directoryOf(view.nodeId()).equals(DirectoryIds.LOST)) {
            return false;
        }
        var replica = new ReplicaId(topicId, name.partition());
        if (bin.isCountedOn(name, view) && mayLeadOthers(partition, view.nodeId()) && reported.add(replica)) {
            LOG.warn("The bin no longer has its copy of {}, so the best other copy will lead the partition", name);
            status.openingFailed(name, OpeningFailure.passing(WHY_OFFLINE));
            status.reportFailed(topicId, name.partition());
        }
        return !reported.isEmpty() && reported.contains(replica);
    }

    private static boolean mayLeadOthers(PartitionRegistration partition, int nodeId) {
        return partition.replicas().size() > 1
                && partition.isr().union(partition.elr()).contains(nodeId);
    }

    /** Called when a replica has got its log, or is deleted. */
    void forget(Uuid topicId, int partition) {
        if (!reported.isEmpty() && reported.remove(new ReplicaId(topicId, partition))) {
            status.replicaDirs().deleted(topicId, partition);
        }
    }
}
