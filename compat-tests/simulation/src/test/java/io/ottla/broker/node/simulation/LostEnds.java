package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Takes the end of a log from all its replicas, as a power failure does with records that no disk has flushed. */
record LostEnds(SimulatedCluster cluster) {

    private static final int LOST_RECORDS_MAX = 6;

    /** Cuts one of the logs that transactions need, if there are any. All nodes must be down. */
    void tearTransactions() {
        List<CommittedRecords> logs = cluster.checks().all().stream()
                .filter(records -> List.of("__transaction_state", "ledger").contains(records.id.topic()))
                .toList();
        if (!logs.isEmpty()) {
            CommittedRecords log = cluster.random().nextBoolean() ? logs.getFirst() : cluster.anyOf(logs);
            cut(log.id, Math.max(0, log.end() - cluster.random().nextInt(LOST_RECORDS_MAX)));
        }
    }

    void cut(PartitionId id, long fromOffset) {
        cut(id, fromOffset, cluster.hosts());
    }

    void cut(PartitionId id, long fromOffset, List<SimulatedHost> hosts) {
        cluster.log().expectFindings();
        for (SimulatedHost host : hosts) {
            cluster.checks()
                    .harm(
                            host,
                            cluster.checks().of(id).stream().toList(),
                            "the loss of " + id + " from offset " + fromOffset,
                            () -> {
                                for (Path dir : cluster.plan().logDirs()) {
                                    host.files()
                                            .segmentsIn(dir.resolve(id.folderName()))
                                            .forEach(segment -> cut(host.files(), segment, fromOffset));
                                }
                            });
        }
    }

    private static void cut(StoredFiles files, Path segment, long fromOffset) {
        Optional<RecordBatch> firstLost = files.batches(segment).stream()
                .filter(batch -> batch.nextOffset() > fromOffset)
                .findFirst();
        firstLost.ifPresent(batch -> files.write(segment, Arrays.copyOf(files.copyOf(segment), batch.position())));
    }
}
