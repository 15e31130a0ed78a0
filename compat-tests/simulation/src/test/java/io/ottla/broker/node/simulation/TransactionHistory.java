package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.BufferRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * In the simulated cluster: keeps all transactions, and the outcomes that the producers were told. Owned by {@link
 * ClusterClients}.
 */
final class TransactionHistory {
    private static final int MARKER_BYTES_MAX = 1 << 10;

    private final Map<String, Entry> transactions = new TreeMap<>();

    /** The outcome of a transaction, as far as its producer knows it. */
    private enum Known {
        /** The producer has not asked for a commit, or was told of the abort. */
        ABORTED,
        /** The producer has asked for a commit, and was not told the outcome. */
        UNKNOWN,
        /** The producer was told of the commit. */
        COMMITTED
    }

    /** @param batches the partition of each batch that the transaction writes */
    private record Entry(List<PartitionId> batches, Known known) {}

    void began(String transaction, List<PartitionId> batches) {
        transactions.put(transaction, new Entry(batches, Known.ABORTED));
    }

    /** Notes that the producer asks for the end of a transaction. */
    void asked(String transaction, boolean commits) {
        note(transaction, commits ? Known.UNKNOWN : Known.ABORTED);
    }

    /** Notes the outcome that the producer was told. */
    void ended(String transaction, boolean committed) {
        note(transaction, committed ? Known.COMMITTED : Known.ABORTED);
    }

    private void note(String transaction, Known known) {
        transactions.computeIfPresent(transaction, (name, entry) -> new Entry(entry.batches(), known));
    }

    /**
     * Compares the logs with the outcomes that the producers were told. A committed transaction must be on all its
     * partitions, and an aborted one on none. No batch may be there twice.
     *
     * @param logs each partition's batches, with their offsets as keys, after all transactions have ended
     * @param torn the transactions that may lack batches. Even these have none too many
     */
    void check(Map<PartitionId, Map<Long, ByteBuffer>> logs, TornTransactions torn, Excuses excuses) {
        Map<String, Map<PartitionId, Integer>> found = new HashMap<>();
        logs.forEach((partition, log) -> {
            for (long offset : committed(log)) {
                String transaction = nameOf(RecordBatch.at(log.get(offset), 0));
                found.computeIfAbsent(transaction, any -> new HashMap<>()).merge(partition, 1, Integer::sum);
            }
        });
        transactions.forEach((name, entry) -> {
            Map<PartitionId, Integer> all = new HashMap<>();
            entry.batches().forEach(partition -> all.merge(partition, 1, Integer::sum));
            Map<PartitionId, Integer> there = found.getOrDefault(name, Map.of());
            boolean isPartial = !there.equals(all)
                    && there.keySet().stream()
                            .allMatch(partition -> there.get(partition) <= all.getOrDefault(partition, 0));
            boolean isDue = entry.known() == Known.COMMITTED || (entry.known() == Known.UNKNOWN && !there.isEmpty());
            if (isDue && isPartial && torn.isTorn(name)) {
                excuses.use(Excuse.TORN_TRANSACTION, name);
                return;
            }
            switch (entry.known()) {
                case ABORTED ->
                    assertThat(there).as("%s, which is aborted", name).isEmpty();
                case UNKNOWN ->
                    assertThat(there).as("%s, which may be committed", name).isIn(all, Map.of());
                case COMMITTED ->
                    assertThat(there).as("%s, which is committed", name).isEqualTo(all);
            }
        });
    }

    /** The name of the transaction that has written a batch. */
    static String nameOf(RecordBatch batch) {
        String record =
                Records.values(new BufferRecords(batch.bytes().duplicate())).getFirst();
        // The text is the record's offset, a colon, and the name.
        return record.substring(record.indexOf(':') + 1);
    }

    /** The offsets of the batches that {@code read_committed} consumers get: all but aborted batches and markers. */
    static List<Long> committed(Map<Long, ByteBuffer> log) {
        List<Long> offsets = new ArrayList<>();
        Map<Long, Boolean> outcomes = new HashMap<>();
        new TreeMap<>(log).descendingMap().forEach((offset, bytes) -> {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            if (batch.isControl()) {
                outcomes.put(batch.producerId(), isCommit(batch));
            } else if (!batch.isTransactional()) {
                offsets.addFirst(offset);
            } else {
                assertThat(outcomes)
                        .as("producers with a marker after offset %s", offset)
                        .containsKey(batch.producerId());
                if (outcomes.get(batch.producerId())) {
                    offsets.addFirst(offset);
                }
            }
        });
        return offsets;
    }

    private static boolean isCommit(RecordBatch batch) {
        try (RecordReader records = RecordReader.open(batch, MARKER_BYTES_MAX)) {
            return TransactionMarker.of(records.next()).commit();
        }
    }
}
