package io.ottla.broker.status.survey;

import io.ottla.storage.TopicPartition;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;

/**
 * The logs that the brokers have listed. A wide cluster has millions, so the replicas of a partition share one entry, and
 * all partitions of a topic one name. Thread-safe.
 */
final class StoredLogs {
    private final ConcurrentMap<String, String> topics = new ConcurrentHashMap<>();

    /** For each replica, the broker's id and then the log's size. */
    private final ConcurrentMap<TopicPartition, long[]> sizes = new ConcurrentHashMap<>();

    void add(int brokerId, String topic, int partition, long bytes) {
        var name = new TopicPartition(topics.computeIfAbsent(topic, first -> first), partition);
        sizes.compute(name, (same, known) -> {
            long[] more = known == null ? new long[2] : Arrays.copyOf(known, known.length + 2);
            more[more.length - 2] = brokerId;
            more[more.length - 1] = bytes;
            return more;
        });
    }

    /** Includes the topics that the user may not describe. */
    Stream<String> topics() {
        return topics.keySet().stream().sorted();
    }

    OptionalLong sizeOn(int brokerId, TopicPartition name) {
        long[] known = sizes.get(name);
        for (int at = 0; known != null && at < known.length; at += 2) {
            if (known[at] == brokerId) {
                return OptionalLong.of(known[at + 1]);
            }
        }
        return OptionalLong.empty();
    }
}
