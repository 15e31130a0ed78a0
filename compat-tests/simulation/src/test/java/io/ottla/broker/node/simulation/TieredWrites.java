package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.WriteTxnMarkersRequest;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Changes a tiered partition through a broker that believes that it leads. The producers look their sequences up in
 * that broker, and write their own markers. So they go on after any loss, and need no coordinator.
 */
record TieredWrites(UntieredLog leader, RandomGenerator random) {
    private static final int PRODUCERS = 4;
    private static final short EPOCH = 0;
    private static final int TIMEOUT_MS = 200;

    /** The last version in which a batch does not add its partition to the transaction. */
    private static final int PRODUCE_VERSION = 11;

    /** Producers with even ids write transactions. */
    void writeAny() {
        long id = random.nextInt(PRODUCERS);
        if (isInTransaction(id) && random.nextInt(3) > 0) {
            end(id);
        } else {
            produce(id, id % 2 == 0);
        }
    }

    void writeWithoutTransaction() {
        produce(1, false);
    }

    void endTransactions() {
        LongStream.range(0, PRODUCERS).filter(this::isInTransaction).forEach(this::end);
    }

    private boolean isInTransaction(long id) {
        return leader.producer(id)
                .filter(entry -> entry.transactionFirstOffset() >= 0)
                .isPresent();
    }

    /** The records of a batch share their timestamp, which may be older than that of the batch before. */
    private void produce(long id, boolean isTransactional) {
        String[] values = new String[1 + random.nextInt(3)];
        Arrays.fill(values, Integer.toString(random.nextInt(1_000, 10_000)).repeat(random.nextInt(1, 80)));
        BatchBuilder batch = Records.builder(leader.node.steadyMs() - random.nextInt(300), values)
                .producer(
                        id,
                        EPOCH,
                        leader.producer(id)
                                .map(entry -> entry.lastSequence() + 1)
                                .orElse(0));
        ProduceRequest request = Requests.produceRequest(
                acks(), TieredPlan.TOPIC, index(), Records.records(isTransactional ? batch.transactional() : batch));
        leader.node.handle(
                ApiKey.PRODUCE,
                PRODUCE_VERSION,
                request.transactionalId(isTransactional ? "writer" + id : null),
                answer -> {});
    }

    /** A run with default settings has power failures, which only records with acks=all must survive. */
    private int acks() {
        ClusterPlan plan = leader.node.host.plan();
        return plan.has(ClusterPlan.Trait.FLUSHES) || plan.has(ClusterPlan.Trait.NO_WAIT_FOR_DISK) ? 1 : -1;
    }

    private void end(long id) {
        var topic = new WriteTxnMarkersRequest.WritableTxnMarkerTopic()
                .name(TieredPlan.TOPIC)
                .partitionIndexes(List.of(index()));
        var marker = new WriteTxnMarkersRequest.WritableTxnMarker()
                .producerId(id)
                .producerEpoch(EPOCH)
                .transactionResult(random.nextBoolean())
                .topics(List.of(topic));
        leader.node.handle(
                ApiKey.WRITE_TXN_MARKERS, 1, new WriteTxnMarkersRequest().markers(List.of(marker)), answer -> {});
    }

    void deleteBefore(long offset) {
        var partition = new DeleteRecordsRequest.DeleteRecordsPartition()
                .partitionIndex(index())
                .offset(offset);
        var topic = new DeleteRecordsRequest.DeleteRecordsTopic()
                .name(TieredPlan.TOPIC)
                .partitions(List.of(partition));
        leader.node.handle(
                ApiKey.DELETE_RECORDS,
                2,
                new DeleteRecordsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS),
                answer -> {});
    }

    private int index() {
        return leader.partition.name().partition();
    }
}
