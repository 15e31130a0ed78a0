package io.ottla.broker.data.partition;

import io.ottla.storage.TopicPartition;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The logs of one shard whose retention waits for a record from the future. The shard writes, and any thread reads. */
public final class FutureRecords {
    private static final Logger LOG = LoggerFactory.getLogger(FutureRecords.class);

    private final ConcurrentMap<TopicPartition, Long> timestamps = new ConcurrentHashMap<>();

    /** Notes the state of a log after a step of retention. */
    void note(TopicPartition name, OptionalLong timestamp) {
        if (timestamp.isEmpty()) {
            forget(name);
        } else if (timestamps.put(name, timestamp.getAsLong()) == null) {
            LOG.warn(
                    "No segment of {} expires by its age: the oldest has a record with the timestamp {}",
                    name,
                    Instant.ofEpochMilli(timestamp.getAsLong()));
        }
    }

    void forget(TopicPartition name) {
        timestamps.remove(name);
    }

    /** The highest timestamp in the oldest segment of each such log. */
    public Map<TopicPartition, Long> timestamps() {
        return new TreeMap<>(timestamps);
    }
}
