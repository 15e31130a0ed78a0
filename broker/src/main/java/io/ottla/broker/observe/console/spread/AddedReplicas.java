package io.ottla.broker.observe.console.spread;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the replicas that moves add. In the metadata, they look like replicas that are behind. For use by one thread. */
public final class AddedReplicas implements AutoCloseable {
    /** Only the active controller knows the moves, and the start page is needed most when there is none. */
    private static final int TIMEOUT_MS = 500;

    private final ClusterClient client;

    public AddedReplicas(ClusterClient.Home home) {
        this.client = new ClusterClient(home, TIMEOUT_MS);
    }

    /** Asks only if a running broker is out of sync. Returns none without an answer. */
    public Map<TopicPartition, List<Integer>> in(MetadataResponse metadata) {
        boolean isAnyCopying = metadata.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(
                        each -> each.isrNodes().size() + each.offlineReplicas().size()
                                < each.replicaNodes().size());
        try {
            return isAnyCopying ? ask() : Map.of();
        } catch (IOException silent) {
            return Map.of();
        }
    }

    private Map<TopicPartition, List<Integer>> ask() throws IOException {
        Map<TopicPartition, List<Integer>> added = new HashMap<>();
        Reassignments.ongoing(client, TIMEOUT_MS)
                .value()
                .forEach((name, move) -> added.put(name, List.copyOf(move.addingReplicas())));
        return added;
    }

    @Override
    public void close() {
        client.close();
    }
}
