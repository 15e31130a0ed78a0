package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.AbortedTransaction;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * A consumer of one partition in a {@link SimulatedCluster}. It reads with {@code read_committed}. {@link
 * CommittedRecords} checks that all brokers and consumers see the same batches.
 */
final class SimulatedReader extends SimulatedClient {
    private static final int VERSION = 17;
    private static final byte READ_COMMITTED = 1;

    private final PartitionId partition;
    private final CommittedRecords committed;
    private final List<Long> consumed = new ArrayList<>();

    private long offset;
    private int lastEpoch = -1;

    SimulatedReader(SimulatedCluster cluster, PartitionId partition, CommittedRecords committed) {
        super(cluster);
        this.partition = partition;
        this.committed = committed;
    }

    @Override
    PartitionId target() {
        return partition;
    }

    /** The next offset to read. */
    long position() {
        return offset;
    }

    /** The first offset of each batch that was read, without markers and aborted transactions. */
    List<Long> consumed() {
        return consumed;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        FetchRequest fetch = new FetchRequest()
                .maxWaitMs(cluster.plan().pace().fetchWaitMs)
                .minBytes(1)
                .maxBytes(1 << 20)
                .isolationLevel(READ_COMMITTED)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(partition.topicId())
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .partition(partition.partition())
                                .currentLeaderEpoch(leaderEpoch())
                                .lastFetchedEpoch(lastEpoch)
                                .fetchOffset(offset)
                                .partitionMaxBytes(1 << 20)))));
        to.<FetchResponse>handle(
                ApiKey.FETCH,
                VERSION,
                fetch,
                response -> answer(
                        to,
                        request,
                        () -> answered(
                                response.responses().getFirst().partitions().getFirst())));
    }

    private void answered(PartitionData data) {
        if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()
                && (committed.history.isCleaned() || committed.history.lost().contains(offset))) {
            // Retention has overtaken the reader, or all replicas have lost their oldest segment.
            offset =
                    Optional.ofNullable(committed.history.due().ceiling(offset)).orElse(committed.end());
            return;
        }
        if (data.errorCode() != ErrorCode.NONE.code()) {
            failed(ErrorCode.forCode(data.errorCode()));
            return;
        }
        if (data.divergingEpoch().epoch() >= 0) {
            throw new AssertionError("a reader of " + partition + " at offset " + offset + " has read records of epoch "
                    + lastEpoch + " that the leader does not have: " + data.divergingEpoch());
        }
        Queue<AbortedTransaction> toCome =
                new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        if (data.abortedTransactions() != null) {
            toCome.addAll(data.abortedTransactions());
        }
        Set<Long> aborted = new HashSet<>();
        for (RecordBatch batch : Records.batches(data.records())) {
            committed.skip("a reader", offset, batch.baseOffset());
            committed.take("a reader", batch);
            while (!toCome.isEmpty() && toCome.peek().firstOffset() <= batch.lastOffset()) {
                aborted.add(toCome.remove().producerId());
            }
            if (batch.isControl()) {
                aborted.remove(batch.producerId());
            } else if (!batch.isTransactional() || !aborted.contains(batch.producerId())) {
                consumed.add(batch.baseOffset());
            }
            offset = batch.nextOffset();
            // A copy of a compacted log knows only the epochs that still have batches.
            lastEpoch = committed.history.isCleaned() ? -1 : batch.partitionLeaderEpoch();
        }
    }
}
