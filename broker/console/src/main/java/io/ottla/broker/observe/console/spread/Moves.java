package io.ottla.broker.observe.console.spread;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells the progress of moves, by comparing the sizes of new replicas with those of old ones. */
public final class Moves {
    private static final long UNKNOWN = -1;

    /** For each broker that has answered, the sizes of its logs. */
    private final Map<Integer, Map<TopicPartition, Long>> sizes = new HashMap<>();

    private Moves() {}

    /** Adds the field {@code moves} to a page. Asks only the brokers that take part in a move. */
    public static JsonObject addTo(
            JsonObject page, Reply<Map<TopicPartition, OngoingPartitionReassignment>> moving, BrokerCalls brokers) {
        if (!moving.isOk()) {
            return page.putNull("moves");
        }
        Map<TopicPartition, OngoingPartitionReassignment> all = moving.value();
        Moves moves = new Moves();
        all.values().stream()
                .flatMap(move -> move.replicas().stream())
                .distinct()
                .forEach(id -> moves.readSizes(brokers, id, all.keySet()));
        return page.put("moves", all.keySet(), partition -> moves.toJson(partition, all.get(partition)));
    }

    private void readSizes(BrokerCalls brokers, int id, Set<TopicPartition> moving) {
        try {
            var folders = Nodes.folders(brokers, id, moving).value();
            if (!folders.isEmpty()) {
                sizes.put(id, Nodes.sizes(folders));
            }
        } catch (IOException silent) {
            // The moves to this broker are shown without their progress.
        }
    }

    private JsonObject toJson(TopicPartition partition, OngoingPartitionReassignment move) {
        List<Integer> adding = move.addingReplicas();
        long size = move.replicas().stream()
                .filter(id -> !adding.contains(id))
                .mapToLong(id -> size(id, partition))
                .max()
                .orElse(UNKNOWN);
        boolean isKnown = size != UNKNOWN && sizes.keySet().containsAll(adding);
        long copied = adding.stream()
                .mapToLong(id -> Math.min(size, size(id, partition)))
                .sum();
        return new JsonObject()
                .put("topic", partition.topic())
                .put("partition", partition.partition())
                .putNumbers("adding", adding)
                .putNumbers("removing", move.removingReplicas())
                .putKnown("totalBytes", size * adding.size())
                .putKnown("copiedBytes", isKnown ? copied : UNKNOWN);
    }

    private long size(int broker, TopicPartition partition) {
        return sizes.containsKey(broker) ? sizes.get(broker).getOrDefault(partition, 0L) : UNKNOWN;
    }
}
