package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.wire.record.group.ConsumerGroupRegularExpressionValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The topics that matched a regular expression at its last lookup. Immutable.
 *
 * @param topicsVersion the {@code TopicsView.version} at the lookup
 * @param resolvedAtMs the time of the lookup
 */
public record ResolvedRegex(SortedSet<String> topics, long topicsVersion, long resolvedAtMs) {

    public ResolvedRegex {
        topics = Collections.unmodifiableSortedSet(topics);
    }

    static ResolvedRegex read(ConsumerGroupRegularExpressionValue stored) {
        return new ResolvedRegex(new TreeSet<>(stored.topics()), stored.version(), stored.timestamp());
    }

    public ConsumerGroupRegularExpressionValue toStored() {
        return new ConsumerGroupRegularExpressionValue()
                .topics(new ArrayList<>(topics))
                .version(topicsVersion)
                .timestamp(resolvedAtMs);
    }
}
