package io.ottla.broker.bin.shelf;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An undelete of old records whose new topic was erased, as one broker has seen it.
 *
 * @param binnedByMs the time by which this broker had binned those records
 * @param wasMissed true if this broker was fenced at the undelete
 * @param partitions those whose records the undelete could take from another broker. Empty if that is unknown
 */
record ErasedUndelete(long binnedByMs, boolean wasMissed, Optional<Set<Integer>> partitions) {

    /** Returns the partitions that have an unfenced replica besides this broker. */
    static Set<Integer> partitionsOfOthers(TopicImage topic, ClusterImage image, int nodeId) {
        return topic.partitions().keySet().stream()
                .filter(index -> topic.partition(index).replicas().toList().stream()
                        .anyMatch(replica -> replica != nodeId && isUnfenced(image, replica)))
                .collect(Collectors.toSet());
    }

    private static boolean isUnfenced(ClusterImage image, int brokerId) {
        BrokerRegistration broker = image.nodes().broker(brokerId);
        return broker != null && !broker.fenced();
    }
}
