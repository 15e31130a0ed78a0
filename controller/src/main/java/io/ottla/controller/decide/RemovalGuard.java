package io.ottla.controller.decide;

import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;

/**
 * The rule that keeps a reassignment from deleting the last good copy of a record. A replica can be in sync although
 * its log is damaged, or only in the page cache. So replicas are removed only after the remaining ones have reported
 * sound logs. Those that replace the removed ones first read their whole logs, and force them to disk.
 *
 * <p>Brokers of Kafka and of older releases send no such reports, and are not awaited.
 */
public record RemovalGuard(Reassignment move, ReplicaList isr, NodesImage nodes) {
    public static RemovalGuard of(PartitionRegistration partition, NodesImage nodes) {
        return new RemovalGuard(Reassignment.of(partition), partition.isr(), nodes);
    }

    /** The replicas whose reports are due; none until the reassignment could otherwise end. */
    public ReplicaList reporters() {
        return move.removing().isEmpty()
                ? ReplicaList.EMPTY
                : verifying(move.isrWhenFinished(isr).orElse(ReplicaList.EMPTY));
    }

    /** True if a reporter must read and force its log. The added replicas do that, or all if none is added. */
    public boolean mustVerify(int replica) {
        return move.arriving().contains(replica) || verifying(move.arriving()).isEmpty();
    }

    /**
     * The replicas that must have reported. They include one that has left the ISR for its repair, if writes need it
     * after the end.
     */
    ReplicaList awaited(PartitionRegistration partition, int minIsr) {
        ReplicaList remaining = move.finished().replicas();
        if (isr.size() < minIsr || remaining.filter(isr::contains).size() >= minIsr) {
            return reporters();
        }
        return reporters().union(verifying(remaining).filter(id -> mayCatchUp(id, partition)));
    }

    private boolean mayCatchUp(int replica, PartitionRegistration partition) {
        return nodes.isActive(replica)
                && partition.replicas().contains(replica)
                && (partition.directoryOf(replica).equals(DirectoryIds.LOST)
                        || nodes.isOnline(replica, partition.directoryOf(replica)));
    }

    /** Those of the replicas whose brokers know this rule. */
    public ReplicaList verifying(ReplicaList replicas) {
        return replicas.filter(
                id -> nodes.broker(id) != null && nodes.broker(id).verifiesLogs());
    }
}
