package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clients of a simulated cluster. They remember the answers that they got, and {@link #check} compares these with
 * the logs at the end.
 */
final class ClusterClients {
    /** The topic that producers without transactions write to. */
    static final String PLAIN = "one";

    private static final int FIRST_ADDRESS = 100;
    private static final int KEYS = 8;

    private final SimulatedCluster cluster;
    private final TransactionHistory transactions = new TransactionHistory();
    private final Map<PartitionId, SimulatedReader> readers = new LinkedHashMap<>();
    private final List<SimulatedClient> writers = new ArrayList<>();

    /** The partitions that transactions write to. */
    private List<PartitionId> ledger = List.of();

    /** By partition, the step that replaces the clients which keep their state in it. */
    private final Map<PartitionId, Runnable> replacements = new HashMap<>();

    private boolean writing = true;
    private int addresses;
    private boolean hasKeys;
    private boolean needsKeys;
    private int quietOneIn = 1;
    private int paddingBytes;

    ClusterClients(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** A writer's id comes from its address, and must differ from those that a mirror has copied. */
    void skipAddresses(int count) {
        addresses += count;
    }

    /**
     * From now on, most records have one of a few keys, and batches are compressed.
     *
     * @param oneIn the few keys take turns at one in so many records. The others have one hot key
     */
    void useKeys(int oneIn) {
        quietOneIn = oneIn;
        hasKeys = true;
    }

    boolean hasHotKey() {
        return quietOneIn > 1;
    }

    /** Makes the next batches of the plain writers larger by this much. */
    void padBatches(int bytes) {
        paddingBytes = bytes;
    }

    int paddingBytes() {
        return paddingBytes;
    }

    /** A batch for a writer. A sequence always gets the same key. */
    BatchBuilder batchOf(long timestampMs, int sequence, String... values) {
        BatchBuilder batch = new BatchBuilder().compression(hasKeys ? Compression.LZ4 : Compression.NONE);
        for (int index = 0; index < values.length; index++) {
            int key = (sequence + index) % quietOneIn == 0 ? (sequence + index) / quietOneIn % KEYS : KEYS;
            batch.append(
                    timestampMs,
                    needsKeys || (hasKeys && key > 0) ? Records.bytes("key " + key) : null,
                    Records.bytes(values[index]));
        }
        return batch;
    }

    int newAddress() {
        return FIRST_ADDRESS + addresses++;
    }

    /** The addresses of all clients that there ever were. */
    List<Integer> addresses() {
        return IntStream.range(FIRST_ADDRESS, FIRST_ADDRESS + addresses).boxed().toList();
    }

    /** Starts the clients of a partition. */
    void begin(CommittedRecords records) {
        readAgain(records);
        beginWriters(records);
    }

    private void beginWriters(CommittedRecords records) {
        if (records.id.topic().equals(PLAIN) && !isReadOnly(records.id)) {
            writers.add(new SimulatedWriter(cluster, records.id));
            writers.add(new SimulatedWriter(cluster, records.id));
        }
    }

    boolean isReadOnly(PartitionId id) {
        return TopicMirror.of(cluster.metadata().image().configs().ofTopic(id.topic()))
                .filter(mirror -> !mirror.isPromoted())
                .isPresent();
    }

    /** Replaces the partition's consumer by one that reads from the beginning. */
    void readAgain(CommittedRecords records) {
        forget(records.id);
        readers.put(records.id, new SimulatedReader(cluster, records.id, records));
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
        String topic = written.getFirst().topic();
        if (cluster.kindOf(topic) == LogHistory.Kind.COMPACTED) {
            needsKeys = true;
            writers.add(new TransactionalCommitter(cluster, "pipeline", offsets, states, topic));
        }
        beginTransactions(states, "");
        writers.add(new OffsetCommitter(cluster, "group", offsets, ledger.getFirst()));
        Stream.concat(Stream.of(states), written.stream())
                .forEach(id -> replacements.put(id, () -> {
                    end(TransactionalWriter.class::isInstance);
                    beginTransactions(states, "-" + addresses);
                }));
        replacements.put(offsets, () -> {
            end(OffsetCommitter.class::isInstance);
            writers.add(new OffsetCommitter(cluster, "group-" + addresses, offsets, ledger.getFirst()));
        });
    }

    private void beginTransactions(PartitionId states, String suffix) {
        for (String id : List.of("a", "b")) {
            writers.add(new TransactionalWriter(cluster, id + suffix, states, ledger, transactions));
        }
    }

    void writeKeys(PartitionId partition) {
        writers.add(new KeyedWriter(cluster, partition));
    }

    /** Writes transactions whose records all have keys, so that their topic may be compacted. */
    void writeKeyedTransactions(PartitionId states, List<PartitionId> written) {
        needsKeys = true;
        writers.add(new TransactionalWriter(cluster, "keyed", states, written, transactions));
    }

    /** Ends all writers for good, even within a transaction. Others may follow. */
    void endWriters() {
        end(any -> true);
    }

    private void end(Predicate<SimulatedClient> which) {
        writers.stream().filter(which).forEach(SimulatedClient::end);
        writers.removeIf(which);
    }

    /** Ends the reader of a partition. The writers of a deleted topic go on until {@link #progress} removes them. */
    void forget(PartitionId partition) {
        Optional.ofNullable(readers.remove(partition)).ifPresent(SimulatedClient::end);
    }

    /** Checks the writers whose state a partition may have lost, and starts new ones in their place. */
    void replaceWriters(CommittedRecords records) {
        checkWriters(records);
        end(writer -> writer instanceof SimulatedWriter && writer.target().equals(records.id));
        beginWriters(records);
        replacements.getOrDefault(records.id, () -> {}).run();
    }

    void step() {
        if (writing) {
            writers.forEach(SimulatedClient::step);
        }
        readers.values().forEach(SimulatedClient::step);
    }

    /** Returns a condition: each of these writers has had a success with a request that it sent after this call. */
    BooleanSupplier progress(Class<? extends SimulatedClient> kind) {
        writers.removeIf(writer -> cluster.metadata().of(writer.target()) == null);
        long sinceMs = cluster.network().nowMs();
        return () -> writers.stream()
                .filter(kind::isInstance)
                .allMatch(writer ->
                        writer.hasSucceededSince(sinceMs) || cluster.metadata().of(writer.target()) == null);
    }

    /** Stops all writers at once, even within a transaction. */
    void stopWriting() {
        writing = false;
    }

    void resumeWriting() {
        writing = true;
    }

    boolean hasReadTo(PartitionId partition, long end) {
        return !readers.containsKey(partition) || readers.get(partition).position() >= end;
    }

    private void checkWriters(CommittedRecords records) {
        for (SimulatedClient client : writers) {
            if (client instanceof SimulatedWriter writer && writer.target().equals(records.id)) {
                writer.check(records.batches());
            }
        }
    }

    /** Checks that the logs agree with the answers that the clients got. Called after {@link #stopWriting}. */
    void check(List<CommittedRecords> logs) {
        Map<PartitionId, Map<Long, ByteBuffer>> ofLedger = new LinkedHashMap<>();
        TornTransactions torn = new TornTransactions(logs);
        for (CommittedRecords records : logs) {
            checkWriters(records);
            checkReader(records, torn);
            if (ledger.contains(records.id)) {
                ofLedger.put(records.id, records.history.withoutLostOpenBatches());
            }
        }
        transactions.check(ofLedger, torn, cluster.excuses());
    }

    private void checkReader(CommittedRecords records, TornTransactions torn) {
        Set<Long> consumed = new HashSet<>(readers.get(records.id).consumed());
        Set<Long> committed = new HashSet<>(TransactionHistory.committed(records.history.withoutLostOpenBatches()));
        Set<Long> judged = new TreeSet<>(records.history.due());
        if (records.history.isCleaned()) {
            // A consumer may miss an obsolete batch, but must not get an aborted one.
            judged.addAll(consumed);
        }
        for (long offset : judged) {
            if (consumed.contains(offset) != committed.contains(offset)) {
                if (!torn.isMixed(records.id, records.history.at(offset))) {
                    throw records.failure(
                            committed.contains(offset)
                                    ? "a consumer has missed a committed batch"
                                    : "a consumer got an aborted batch",
                            offset);
                }
                cluster.excuses().use(Excuse.TORN_TRANSACTION, "the outcome of " + records.id + " at " + offset);
            }
        }
    }
}
