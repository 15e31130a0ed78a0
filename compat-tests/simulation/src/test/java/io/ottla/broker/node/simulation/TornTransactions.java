package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the transactions that the lost and abandoned batches of a cluster belonged to. */
final class TornTransactions {
    static final String STATES = "__transaction_state";

    /** The status of a transaction that has not begun to end. Its end raises the producer's epoch. */
    private static final byte ONGOING = 1;

    private final Set<Id> torn = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final Set<Mixed> mixed = new HashSet<>();

    /** With transaction version 2, each transaction has an epoch of its own. */
    private record Id(long producerId, int epoch) {
        static Id of(RecordBatch batch) {
            return new Id(batch.producerId(), batch.producerEpoch() - (batch.isControl() ? 1 : 0));
        }
    }

    private record Mixed(PartitionId partition, Id transaction) {}

    TornTransactions(List<CommittedRecords> logs) {
        for (CommittedRecords log : logs) {
            List<RecordBatch> holes =
                    log.history.lost().stream().map(log.history::at).toList();
            Stream.concat(holes.stream(), log.history.abandoned().stream()).forEach(batch -> noteLost(log.id, batch));
            holes.stream().filter(RecordBatch::isControl).forEach(marker -> noteSkipped(log, marker));
        }
        logs.stream()
                .flatMap(log -> Stream.concat(
                        log.batches().keySet().stream().map(log.history::at), log.history.abandoned().stream()))
                .filter(batch -> batch.isTransactional() && !batch.isControl() && torn.contains(Id.of(batch)))
                .forEach(batch -> names.add(TransactionHistory.nameOf(batch)));
    }

    /** A lost marker tears nothing: the leader learns the outcome from the coordinator's log. */
    private void noteLost(PartitionId partition, RecordBatch batch) {
        if (batch.isTransactional() && !batch.isControl()) {
            torn.add(Id.of(batch));
        } else if (partition.topic().equals(STATES)) {
            try (RecordReader states = RecordReader.open(batch, Integer.MAX_VALUE)) {
                for (int i = 0; i < batch.recordCount(); i++) {
                    Optional.ofNullable(states.next().value())
                            .map(ByteBuffer::slice)
                            .ifPresent(this::noteState);
                }
            }
        }
    }

    /** @param state version (2 bytes), producer id (8), epoch (2), timeout (4), status (1), and more */
    private void noteState(ByteBuffer state) {
        torn.add(new Id(state.getLong(2), state.getShort(10) - (state.get(16) == ONGOING ? 0 : 1)));
    }

    /** Without the marker between them, two transactions of a producer look like one. */
    private void noteSkipped(CommittedRecords log, RecordBatch marker) {
        mixed.add(new Mixed(log.id, Id.of(marker)));
        log.history.line().all().tailMap(marker.nextOffset()).keySet().stream()
                .map(log.history::at)
                .filter(batch -> batch.producerId() == marker.producerId() && !batch.isControl())
                .findFirst()
                .ifPresent(next -> mixed.add(new Mixed(log.id, Id.of(next))));
    }

    /** True if the transaction has lost a batch or a state, so that its commit may be incomplete. */
    boolean isTorn(String transaction) {
        return names.contains(transaction);
    }

    /** True if a hole has taken a marker next to the batch's transaction, so that consumers may get the wrong outcome. */
    boolean isMixed(PartitionId partition, RecordBatch batch) {
        return mixed.contains(new Mixed(partition, Id.of(batch)));
    }
}
