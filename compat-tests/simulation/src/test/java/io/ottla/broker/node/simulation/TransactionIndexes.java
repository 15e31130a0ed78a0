package io.ottla.broker.node.simulation;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks the transaction indexes of a replica. A follower has no consumers that would show a wrong index. */
final class TransactionIndexes {
    private TransactionIndexes() {}

    /** Checks that the indexes list a batch as aborted exactly if its producer's next marker aborts. */
    static void check(CommittedRecords records, SimulatedHost host) {
        PartitionLog log = records.logOn(host).orElseThrow();
        List<RecordBatch> newestFirst = records.files
                .batchesOn(host)
                .filter(batch -> batch.isTransactional() && batch.recordCount() > 0)
                .sorted(Comparator.comparingLong(RecordBatch::baseOffset).reversed())
                .toList();
        Set<Long> abortingProducers = new HashSet<>();
        for (RecordBatch batch : newestFirst) {
            if (!batch.isControl()) {
                if (isListedAsAborted(batch, log) != abortingProducers.contains(batch.producerId())) {
                    throw records.failure(
                            "the transaction index of node " + host.id + " contradicts a marker", batch.baseOffset());
                }
            } else if (commits(batch)) {
                abortingProducers.remove(batch.producerId());
            } else {
                abortingProducers.add(batch.producerId());
            }
        }
    }

    private static boolean commits(RecordBatch marker) {
        try (RecordReader records = RecordReader.open(marker, Integer.MAX_VALUE)) {
            return TransactionMarker.of(records.next()).commit();
        }
    }

    /** Consumers learn of an abort from the transaction index, before they reach the marker. */
    private static boolean isListedAsAborted(RecordBatch batch, PartitionLog log) {
        return log.abortedTransactions(batch.baseOffset(), batch.nextOffset()).stream()
                .anyMatch(listed -> listed.producerId() == batch.producerId()
                        && listed.firstOffset() <= batch.lastOffset()
                        && batch.baseOffset() < listed.lastOffset());
    }
}
