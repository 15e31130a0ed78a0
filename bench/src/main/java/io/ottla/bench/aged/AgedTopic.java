package io.ottla.bench.aged;

import io.ottla.testkit.aged.AgedLog;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * A topic with old records.
 *
 * @param logs the recipe of each partition
 */
public record AgedTopic(String name, Map<String, String> configs, List<AgedLog> logs) {
    public List<TopicPartition> partitions() {
        return IntStream.range(0, logs.size())
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    AgedLog log(TopicPartition partition) {
        return logs.get(partition.partition());
    }

    boolean isCompacted() {
        return "compact".equals(configs.get("cleanup.policy"));
    }
}
