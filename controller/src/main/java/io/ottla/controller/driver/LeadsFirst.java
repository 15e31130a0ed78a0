package io.ottla.controller.driver;

import io.ottla.controller.decide.BrokerCommand;
import io.ottla.controller.decide.RelieveBroker;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionCounts;
import io.ottla.controller.image.SortedPartitions;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes on the leads of all lost brokers, before any of them leaves the ISRs in which it only follows. A partition with
 * a lost leader serves no client, while one with a lost follower only delays writes. Owned by the controller's thread.
 */
final class LeadsFirst {
    /** The last visited partition of each lost broker. */
    private final Map<Integer, TopicPartition> walkedTo = new HashMap<>();

    private final Set<Integer> finished = new HashSet<>();

    /** The next step, for the leads among {@code max} partitions. Empty if they are done, or one turn can do all. */
    Optional<BrokerCommand.Step> take(List<Integer> lost, ClusterImage image, int max) {
        walkedTo.keySet().retainAll(lost);
        finished.retainAll(lost);
        TopicsImage topics = image.topics();
        PartitionCounts counts = topics.counts();
        if (lost.size() < 2 || lost.stream().mapToInt(counts::inSyncOn).sum() <= max) {
            return Optional.empty();
        }
        return lost.stream()
                .filter(id -> counts.ledBy(id) > 0 && !finished.contains(id))
                .findFirst()
                .map(id -> new BrokerCommand.Step(
                        new RelieveBroker(id, image.nodes().broker(id).epoch()), nextLeads(id, topics, max)));
    }

    private List<TopicPartition> nextLeads(int brokerId, TopicsImage topics, int max) {
        List<TopicPartition> names =
                topics.index().on(brokerId).after(walkedTo.getOrDefault(brokerId, SortedPartitions.START), max);
        if (names.size() < max) {
            finished.add(brokerId);
        } else {
            walkedTo.put(brokerId, names.getLast());
        }
        return names.stream()
                .filter(name -> topics.partition(name.topic(), name.partition()).leader() == brokerId)
                .toList();
    }
}
