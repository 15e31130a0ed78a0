package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A transactional producer in a {@link SimulatedCluster}. It writes each transaction to one or more partitions, and
 * then commits or aborts it.
 *
 * <pre>
 *   BEGINNING ──InitProducerId──► WRITING ──all written──► ENDING ──EndTxn──► WRITING
 *   any stage ──producer fenced or unknown, or transaction aborted by the coordinator──► BEGINNING
 * </pre>
 */
final class TransactionalWriter extends SimulatedClient {

    private static final int BATCHES_MAX = 4;

    /** The errors that end a transaction: it has taken too long, or the producer's epoch is no longer valid. */
    private static final Set<ErrorCode> ENDED = Set.of(
            ErrorCode.INVALID_PRODUCER_EPOCH,
            ErrorCode.PRODUCER_FENCED,
            ErrorCode.INVALID_TXN_STATE,
            ErrorCode.TRANSACTION_ABORTABLE);

    private final String id;
    private final PartitionId coordinator;
    private final List<PartitionId> ledger;
    private final TransactionHistory history;

    private Stage stage = Stage.BEGINNING;
    private long producerId;
    private short producerEpoch;
    private int transactions;
    private String transaction;
    private boolean commits;
    /** The partitions of the batches that are still to be written. */
    private final Deque<PartitionId> left = new ArrayDeque<>();

    private final Map<PartitionId, Integer> sequences = new HashMap<>();

    private enum Stage {
        BEGINNING,
        WRITING,
        ENDING
    }

    /**
     * @param coordinator the partition that stores the state of {@code id}
     * @param ledger the partitions that the transactions write to
     */
    TransactionalWriter(
            SimulatedCluster cluster,
            String id,
            PartitionId coordinator,
            List<PartitionId> ledger,
            TransactionHistory history) {
        super(cluster);
        this.id = id;
        this.coordinator = coordinator;
        this.ledger = ledger;
        this.history = history;
    }

    @Override
    PartitionId target() {
        return stage == Stage.WRITING ? left.getFirst() : coordinator;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        switch (stage) {
            case BEGINNING ->
                to.<InitProducerIdResponse>handle(
                        ApiKey.INIT_PRODUCER_ID,
                        5,
                        new InitProducerIdRequest()
                                .transactionalId(id)
                                .transactionTimeoutMs(cluster.plan().pace().requestTimeoutMs * 5 / 2),
                        response -> answer(to, request, () -> initialised(response)));
            case WRITING -> {
                boolean mayBeUnknown = cluster.metadata().hasOutdatedLeader(coordinator);
                to.<ProduceResponse>handle(
                        ApiKey.PRODUCE,
                        13,
                        nextBatch(),
                        response -> answer(to, request, () -> written(response, mayBeUnknown)));
            }
            case ENDING -> {
                history.asked(transaction, commits);
                to.<EndTxnResponse>handle(
                        ApiKey.END_TXN,
                        5,
                        new EndTxnRequest()
                                .transactionalId(id)
                                .producerId(producerId)
                                .producerEpoch(producerEpoch)
                                .committed(commits),
                        response -> answer(to, request, () -> ended(response)));
            }
        }
    }

    private void initialised(InitProducerIdResponse response) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            begin(response.producerId(), response.producerEpoch());
        } else {
            refused(ErrorCode.forCode(response.errorCode()));
        }
    }

    private void begin(long nextId, short nextEpoch) {
        producerId = nextId;
        producerEpoch = nextEpoch;
        sequences.clear();
        transaction = id + "#" + ++transactions;
        commits = cluster.random().nextInt(3) != 0;
        int batches = 1 + cluster.random().nextInt(BATCHES_MAX);
        for (int i = 0; i < batches; i++) {
            left.add(ledger.get(cluster.random().nextInt(ledger.size())));
        }
        history.began(transaction, List.copyOf(left));
        stage = Stage.WRITING;
    }

    private ProduceRequest nextBatch() {
        PartitionId partition = left.getFirst();
        ProduceRequest request = Requests.produceRequest(
                        -1,
                        "",
                        partition.partition(),
                        Records.records(cluster.clients()
                                .batchOf(cluster.network().nowMs(), sequences.getOrDefault(partition, 0), transaction)
                                .producer(producerId, producerEpoch, sequences.getOrDefault(partition, 0))
                                .transactional()))
                .transactionalId(id);
        request.topicData().getFirst().topicId(partition.topicId());
        return request;
    }

    private void written(ProduceResponse response, boolean mayBeUnknown) {
        short error =
                response.responses().getFirst().partitionResponses().getFirst().errorCode();
        if (error == ErrorCode.NONE.code()) {
            sequences.merge(left.removeFirst(), 1, Integer::sum);
            stage = left.isEmpty() ? Stage.ENDING : Stage.WRITING;
        } else if (error == ErrorCode.INVALID_PRODUCER_ID_MAPPING.code() && mayBeUnknown) {
            // The partition's leader may have asked a former coordinator about the transaction. That broker does not
            // know new producers. In Kafka, too, the application then has to start another producer.
            startAgain();
        } else {
            refused(ErrorCode.forCode(error));
        }
    }

    private void ended(EndTxnResponse response) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            history.ended(transaction, commits);
            if (commits) {
                succeeded();
            }
            begin(response.producerId(), response.producerEpoch());
        } else {
            refused(ErrorCode.forCode(response.errorCode()));
        }
    }

    private void refused(ErrorCode error) {
        if (ENDED.contains(error)) {
            startAgain();
        } else {
            failed(error);
        }
    }

    private void startAgain() {
        left.clear();
        stage = Stage.BEGINNING;
    }
}
