package io.ottla.broker.control.health;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;

/**
 * Counts the partitions of one broker in one version of the cluster's metadata.
 *
 * @param version the last record of the metadata log that the counts include
 * @param hosted partitions with a replica on the broker
 * @param led partitions that the broker leads
 * @param underReplicated led partitions with a replica that is not in sync. Replicas that a reassignment is still
 *     adding do not count
 * @param underMinInSync led partitions with fewer in-sync replicas than they need: {@code min.insync.replicas}, or all
 *     replicas if there are fewer
 * @param atMinInSync led partitions with exactly as many in-sync replicas as they need
 */
record LedPartitions(
        OffsetAndEpoch version, long hosted, long led, long underReplicated, long underMinInSync, long atMinInSync) {

    static LedPartitions in(ClusterView view) {
        List<ClusterView.Hosted> hosted = view.hosted();
        long led = 0;
        long underReplicated = 0;
        long underMinInSync = 0;
        long atMinInSync = 0;
        for (ClusterView.Hosted each : hosted) {
            PartitionRegistration partition = each.partition();
            if (partition.leader() == view.nodeId()) {
                int wanted = view.settingsOf(each.topic().name(), partition).minInSyncReplicas();
                int inSync = partition.isr().size();
                int least = Math.min(wanted, partition.replicas().size());
                led++;
                underReplicated += inSync < settledReplicas(partition) ? 1 : 0;
                underMinInSync += inSync < least ? 1 : 0;
                atMinInSync += inSync == least ? 1 : 0;
            }
        }
        return new LedPartitions(
                view.image().applied(), hosted.size(), led, underReplicated, underMinInSync, atMinInSync);
    }

    /** The number of replicas without those that a reassignment is still adding. */
    private static int settledReplicas(PartitionRegistration partition) {
        return partition.replicas().size() - partition.addingReplicas().size();
    }
}
