package io.ottla.broker.console.spread;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tells the progress of moves, by comparing the sizes of new replicas with those of old ones. */
public final class Moves {
    private static final long UNKNOWN = -1;
    private static final int ROWS_MAX = 1_000;

    /** For each broker that has answered, the sizes of its logs. */
    private final Map<Integer, Map<TopicPartition, Long>> sizes;

    private Moves(Map<Integer, Map<TopicPartition, Long>> sizes) {
        this.sizes = sizes;
    }

    /** Adds the number of moves to a page, and the first of them. Asks each broker only about the moves that it has. */
    public static JsonObject addTo(
            JsonObject page, Reply<Map<TopicPartition, OngoingPartitionReassignment>> moving, BrokerCalls brokers) {
        if (!moving.isOk()) {
            return page.putNull("moves");
        }
        Map<TopicPartition, OngoingPartitionReassignment> all = moving.value();
        List<TopicPartition> shown = all.keySet().stream().limit(ROWS_MAX).toList();
        Map<Integer, List<TopicPartition>> byBroker = new HashMap<>();
        for (TopicPartition partition : shown) {
            for (int id : all.get(partition).replicas()) {
                byBroker.computeIfAbsent(id, unused -> new ArrayList<>()).add(partition);
            }
        }
        // The moves to a silent broker are shown without their progress.
        Moves moves = new Moves(brokers.visitEach(byBroker.keySet(), id -> sizesAt(brokers, id, byBroker.get(id)))
                .answers());
        return page.put("moveCount", all.size())
                .put("moves", shown, partition -> moves.toJson(partition, all.get(partition)));
    }

    private static Map<TopicPartition, Long> sizesAt(BrokerCalls brokers, int id, List<TopicPartition> moving)
            throws IOException {
        var folders = Nodes.folders(brokers, id, moving).value();
        if (folders.isEmpty()) {
            throw new IOException("broker " + id + " describes no log directory");
        }
        return Nodes.sizes(folders);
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
