package io.ottla.bench.volume;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Follows the replicas of a returning node, which should get in sync and stay so. */
final class IsrWatch {
    private final List<TopicPartition> watched;
    private final Set<TopicPartition> joined = new HashSet<>();
    private final Set<TopicPartition> left = new HashSet<>();

    IsrWatch(List<TopicPartition> watched) {
        this.watched = watched;
    }

    void see(List<TopicPartition> outOfSync) {
        outOfSync.stream().filter(joined::contains).forEach(left::add);
        watched.stream().filter(partition -> !outOfSync.contains(partition)).forEach(joined::add);
    }

    /** The number of replicas that never joined, or left again. */
    int lost() {
        return watched.size() - joined.size() + left.size();
    }
}
