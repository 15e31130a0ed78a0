package io.ottla.broker.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.tier.TierSnapshot;
import io.ottla.broker.tier.TierSnapshot.Led;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Describes both tiers of tiered topics. Each leader tells its offsets. Kafka's protocol has no request for remote sizes
 * and troubles, so these are known only for the partitions that this broker leads.
 */
public record Tiers(Supplier<TierSnapshot> own, Predicate<String> isTiered) {
    /** Adds a row for each partition to the page of a tiered topic. */
    JsonObject addTo(JsonObject page, Snapshot snapshot, String name, ClusterClient client) {
        Snapshot.Topic topic = snapshot.topics().get(name);
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (Snapshot.Partition partition : topic.partitions()) {
            if (partition.leader() >= 0 && !snapshot.unreachable().containsKey(partition.leader())) {
                leaders.computeIfAbsent(partition.leader(), _ -> new ArrayList<>())
                        .add(new TopicPartition(name, partition.index()));
            }
        }
        Offsets offsets = Offsets.ask(client, leaders);
        Map<Integer, Led> led = new HashMap<>();
        if (snapshot.sight().hasCluster()) {
            own.get().partitions().stream()
                    .filter(one -> one.name().topicId().equals(topic.id()))
                    .forEach(one -> led.put(one.name().partition(), one));
        }
        return page.put("tiers", topic.partitions(), partition -> {
            JsonObject row = offsets.row(new TopicPartition(name, partition.index()));
            Led figures = led.get(partition.index());
            return figures == null ? row.putNull("remote") : row.put("remote", remote(figures));
        });
    }

    private static JsonObject remote(Led led) {
        return new JsonObject()
                .put("sizeBytes", led.remoteBytes())
                .put("segments", led.remoteSegments())
                .put("waitingBytes", led.backlog().bytes())
                .put("waitingMs", led.backlog().oldestAgeMs())
                .put("problem", led.trouble().orElse(null));
    }

    private record Offsets(
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> localStarts,
            Map<TopicPartition, Long> lastRemote) {
        static Offsets ask(ClusterClient client, Map<Integer, List<TopicPartition>> leaders) {
            Offsets found = new Offsets(new HashMap<>(), new HashMap<>(), new HashMap<>());
            try {
                Topics.none(client);
                found.starts.putAll(PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST));
                found.localStarts.putAll(PartitionReads.offsets(client, leaders, PartitionReads.EARLIEST_LOCAL));
                found.lastRemote.putAll(PartitionReads.offsets(client, leaders, PartitionReads.LATEST_TIERED));
            } catch (IOException silent) {
                // The rest of the page is still of use. The next census finds the silent broker.
            }
            return found;
        }

        JsonObject row(TopicPartition partition) {
            return new JsonObject()
                    .put("partition", partition.partition())
                    .putKnown("startOffset", starts.getOrDefault(partition, -1L))
                    .putKnown("localStartOffset", localStarts.getOrDefault(partition, -1L))
                    .putKnown("lastRemoteOffset", lastRemote.getOrDefault(partition, -1L));
        }
    }
}
