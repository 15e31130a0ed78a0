package io.ottla.controller.decide.election;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.Set;

/**
 * Judges a partition with followers that cannot reach its leader. Either the leader is at fault, and has {@link
 * #successors}, or these followers are, and stop being {@link #inSync}.
 *
 * @param active the ids of the cluster's active brokers
 */
public record LeaderReach(PartitionRegistration partition, BrokenLinks links, Set<Integer> active, long nowMs) {

    /**
     * The followers that would be better leaders; empty unless most running followers miss the leader. Fewer brokers
     * miss a successor than the leader, so the lead never moves in a circle.
     */
    public ReplicaList successors() {
        int leader = partition.leader();
        ReplicaList followers = partition.replicas().without(leader).filter(active::contains);
        ReplicaList missing = followers.filter(id -> links.isBroken(id, leader));
        if (2 * missing.size() <= followers.size()) {
            return ReplicaList.EMPTY;
        }
        return followers.filter(next -> links.countBrokenTo(next) < links.countBrokenTo(leader)
                && isConfirmed(missing.get(0), next)
                && missing.filter(id -> links.isBroken(id, next)).isEmpty());
    }

    /**
     * A follower may miss the leader by its own fault, so a second broker must agree. A third party must also reach the
     * successor, or the whole network may be down. Without a third broker, the leader gets time to report the other direction.
     */
    private boolean isConfirmed(int follower, int next) {
        return active.size() > 2
                ? links.countBrokenTo(partition.leader()) >= 2
                        && active.stream()
                                .anyMatch(id -> id != next
                                        && links.isBroken(id, partition.leader())
                                        && !links.isBroken(id, next))
                : links.isLasting(follower, partition.leader(), nowMs);
    }

    /**
     * The in-sync replicas without the followers that have missed the leader for a while. They stay if too few replicas
     * for a write are connected, or the leader alone: it may be the one at fault.
     */
    public ReplicaList inSync(int minIsr) {
        ReplicaList connected = partition.isr().filter(id -> !links.isBroken(id, partition.leader()));
        return connected.size() < Math.max(2, minIsr)
                ? partition.isr()
                : partition.isr().filter(id -> !isAtFault(id));
    }

    /** The old leader may be unable to follow. So it leaves the in-sync replicas, unless that would end the writes. */
    public ReplicaList inSyncAfterHandover(int minIsr) {
        ReplicaList isr = partition.isr();
        return isr.size() == minIsr ? isr : isr.without(partition.leader());
    }

    /** A follower needs no time for other reports if it alone misses the leader, and two brokers miss the follower. */
    private boolean isAtFault(int follower) {
        int leader = partition.leader();
        return links.isLasting(follower, leader, nowMs)
                || (links.isBroken(follower, leader)
                        && links.countBrokenTo(leader) == 1
                        && links.countBrokenTo(follower) >= 2);
    }
}
