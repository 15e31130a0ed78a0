package io.ottla.bench.soak.load;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** A topic with three replicas. */
record Topic(String name, int partitionCount, Map<String, String> configs) {
    /** Longer than any outage, and short enough for the logs to reach a steady size. */
    private static final String RETENTION_MS = "300000";

    static final Topic PLAIN = expiring("plain", 3);
    static final Topic TIERED = expiring("tiered", 2)
            .with("remote.storage.enable", "true")
            .with("segment.ms", "5000")
            .with("local.retention.ms", "5000")
            .with("flush.messages", "1");
    static final Topic COMPACTED = new Topic("compacted", 2, Map.of("cleanup.policy", "compact"))
            .with("segment.ms", "3000")
            .with("min.cleanable.dirty.ratio", "0.01")
            .with("delete.retention.ms", "20000")
            .with("flush.messages", "1");

    /** The partitions that the writers fill. */
    static final List<TopicPartition> WRITTEN = Stream.of(PLAIN, TIERED)
            .flatMap(topic -> topic.partitions().stream())
            .toList();

    static Topic expiring(String name, int partitionCount) {
        return new Topic(name, partitionCount, Map.of("retention.ms", RETENTION_MS));
    }

    Topic with(String key, String value) {
        Map<String, String> more = new HashMap<>(configs);
        more.put(key, value);
        return new Topic(name, partitionCount, more);
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, partitionCount)
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }

    boolean isCompacted() {
        return "compact".equals(configs.get("cleanup.policy"));
    }

    long retentionMs() {
        return configs.containsKey("retention.ms") ? Long.parseLong(configs.get("retention.ms")) : Long.MAX_VALUE;
    }
}
