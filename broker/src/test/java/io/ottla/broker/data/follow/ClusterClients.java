package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The clients of a simulated cluster. They remember the answers that they got, and {@link #check} compares these with
 * the logs at the end. All clients run on the test's thread.
 */
final class ClusterClients {
    private final SimulatedCluster cluster;
    private final TransactionHistory transactions = new TransactionHistory();
    private final Map<PartitionId, SimulatedReader> readers = new LinkedHashMap<>();
    private final List<SimulatedWriter> writers = new ArrayList<>();
    /** The clients that need coordinators. */
    private final List<SimulatedClient> coordinated = new ArrayList<>();

    /** The partitions that transactions write to. */
    private List<PartitionId> ledger = List.of();

    private boolean writing = true;

    ClusterClients(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void read(PartitionId partition, CommittedRecords records) {
        readers.put(partition, new SimulatedReader(cluster, partition, records));
    }

    void write(PartitionId partition) {
        for (int i = 0; i < 2; i++) {
            writers.add(new SimulatedWriter(cluster, partition));
        }
    }

    /**
     * Writes transactions, and commits offsets of a group.
     *
     * @param offsets the partition that stores committed offsets
     * @param states the partition that stores the states of transactions
     * @param written the partitions that transactions write to
     */
    void coordinate(PartitionId offsets, PartitionId states, List<PartitionId> written) {
        ledger = written;
        for (String id : List.of("a", "b")) {
            coordinated.add(new TransactionalWriter(cluster, id, states, ledger, transactions));
        }
        coordinated.add(new OffsetCommitter(cluster, "group", offsets, ledger.getFirst()));
    }

    /** Ends the readers of a deleted topic. Its writers go on until {@link #successes} removes them. */
    void forget(Uuid topicId) {
        readers.keySet().removeIf(partition -> partition.topicId().equals(topicId));
    }

    void step() {
        if (writing) {
            writing().forEach(SimulatedClient::step);
        }
        readers.values().forEach(SimulatedClient::step);
    }

    private Stream<SimulatedClient> writing() {
        return Stream.concat(writers.stream(), coordinated.stream());
    }

    /** Removes the writers of deleted topics, and returns the number of successes of each remaining writer. */
    Map<SimulatedClient, Integer> successes() {
        writers.removeIf(writer -> !readers.containsKey(writer.target()));
        Map<SimulatedClient, Integer> successes = new HashMap<>();
        writing().forEach(client -> successes.put(client, client.successes()));
        return successes;
    }

    /** Stops all writers at once, even within a transaction. */
    void stopWriting() {
        writing = false;
    }

    boolean hasReadTo(PartitionId partition, long end) {
        return !readers.containsKey(partition) || readers.get(partition).position() == end;
    }

    /** Checks that the logs agree with the answers that the clients got. Called after {@link #stopWriting}. */
    void check(Map<PartitionId, Map<Long, ByteBuffer>> logs) {
        writers.forEach(writer -> writer.check(logs.get(writer.target())));
        readers.forEach((partition, reader) -> assertThat(reader.consumed())
                .as("batches that a consumer of %s got", partition)
                .isEqualTo(TransactionHistory.committed(logs.get(partition))));
        Map<PartitionId, Map<Long, ByteBuffer>> ofLedger = new LinkedHashMap<>();
        ledger.forEach(partition -> ofLedger.put(partition, logs.get(partition)));
        transactions.check(ofLedger);
    }
}
