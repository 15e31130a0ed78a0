package io.ottla.controller.image;

import org.pcollections.TreePMap;

/**
 * The heap that the cluster's metadata takes, as an estimate in bytes. An immutable part of {@link ClusterImage}.
 *
 * @param ofParts what each node keeps; empty parts are left out
 * @param ofReplicas what brokers keep for their replicas, by broker id; brokers without any are left out
 */
public record Footprint(TreePMap<Part, Long> ofParts, TreePMap<Integer, Long> ofReplicas) {
    public static final Footprint NONE = new Footprint(TreePMap.empty(), TreePMap.empty());

    /** The parts of the metadata that clients can add to. */
    public enum Part {
        TOPICS,
        TOPIC_CONFIGS,
        BROKER_CONFIGS,
        GROUP_CONFIGS,
        SUBSCRIPTIONS,
        QUOTAS,
        ACLS,
        USERS,
        TOKENS
    }

    public long of(Part part) {
        return ofParts.getOrDefault(part, 0L);
    }

    public long ofReplicasOn(int brokerId) {
        return ofReplicas.getOrDefault(brokerId, 0L);
    }

    /** All that a node keeps: the metadata, and its own replicas. */
    public long on(int nodeId) {
        long bytes = ofReplicasOn(nodeId);
        for (long ofPart : ofParts.values()) {
            bytes += ofPart;
        }
        return bytes;
    }

    Footprint plus(Part part, long bytes) {
        return bytes == 0 ? this : new Footprint(sum(ofParts, part, bytes), ofReplicas);
    }

    Footprint plusOnEach(ReplicaList brokers, long bytes) {
        TreePMap<Integer, Long> sums = ofReplicas;
        for (int index = 0; index < brokers.size(); index++) {
            sums = sum(sums, brokers.get(index), bytes);
        }
        return new Footprint(ofParts, sums);
    }

    private static <K> TreePMap<K, Long> sum(TreePMap<K, Long> sums, K key, long bytes) {
        long sum = sums.getOrDefault(key, 0L) + bytes;
        return sum == 0 ? sums.minus(key) : sums.plus(key, sum);
    }
}
