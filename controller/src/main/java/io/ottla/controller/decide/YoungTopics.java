package io.ottla.controller.decide;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The topics of the last ten minutes that got fewer than three replicas, only because the cluster had no more brokers.
 * A cluster cannot know how many brokers have yet to start, unless they are voters. So each new broker gets a replica of
 * these topics, which are still small.
 *
 * <p>Only the active controller knows them, and its successor does not. Owned by the controller's thread.
 */
public final class YoungTopics {
    private static final long AGE_MAX_MS = 600_000;

    /** The time of each topic's creation, the oldest first. */
    private final SequencedMap<Uuid, Long> createdMs = new LinkedHashMap<>();

    public void add(List<Uuid> topicIds, long nowMs) {
        while (!createdMs.isEmpty() && isOld(createdMs.firstEntry().getValue(), nowMs)) {
            createdMs.pollFirstEntry();
        }
        topicIds.forEach(id -> createdMs.put(id, nowMs));
    }

    private static boolean isOld(long sinceMs, long nowMs) {
        return nowMs - sinceMs > AGE_MAX_MS;
    }

    /**
     * Begins to add a broker to each partition of these topics that has room for it.
     *
     * @param directory the broker's default data folder
     */
    void extendTo(int brokerId, Uuid directory, DecisionInput input, PartitionUpdates updates) {
        createdMs.forEach((topicId, sinceMs) -> {
            TopicImage topic = input.image().topics().topic(topicId);
            if (topic != null && !isOld(sinceMs, input.nowMs())) {
                topic.partitions().keySet().forEach(id -> extend(topic, id, brokerId, directory, updates));
            }
        });
    }

    private static void extend(TopicImage topic, int id, int brokerId, Uuid directory, PartitionUpdates updates) {
        PartitionRegistration partition = topic.partition(id);
        ReplicaList replicas = partition.replicas();
        if (replicas.size() < ExpectedBrokers.REPLICAS_MAX
                && !replicas.contains(brokerId)
                && partition.removingReplicas().isEmpty()) {
            updates.alter(
                    topic,
                    id,
                    PartitionChange.Target.of(partition)
                            .with(Reassignment.of(partition).begin(replicas.union(ReplicaList.of(brokerId))))
                            .in(replica -> replica == brokerId ? directory : partition.directoryOf(replica)));
        }
    }
}
