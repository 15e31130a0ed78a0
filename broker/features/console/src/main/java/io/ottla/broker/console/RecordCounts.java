package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the records of a topic by its offsets. These include compacted records and the markers of transactions. */
final class RecordCounts {
    private RecordCounts() {}

    /** The count is null while a leader does not tell its offsets. */
    static JsonObject of(ClusterClient client, String name) throws IOException, Refusal {
        var topic = Fetches.topic(client, name);
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(LedPartition.allOf(topic));
        try {
            var starts = new TreeMap<>(PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST));
            var ends = PartitionReads.offsets(client, leaders, PartitionReads.LATEST);
            if (Math.min(starts.size(), ends.size()) == topic.partitions().size()) {
                return new JsonObject()
                        .put("recordCount", sum(ends) - sum(starts))
                        .putNumbers("startOffsets", starts.values());
            }
        } catch (IOException silent) {
            // The page of the topic names the partitions without a leader.
        }
        return new JsonObject().putNull("recordCount").putNull("startOffsets");
    }

    private static long sum(Map<TopicPartition, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }
}
