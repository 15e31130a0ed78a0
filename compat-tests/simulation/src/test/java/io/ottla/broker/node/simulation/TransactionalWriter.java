package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ProduceRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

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

    private static final int BATCHES_MAX = OpenBatches.IN_FLIGHT_MAX;

    /** In a compacted topic, these transactions have a key that no other writes. Their records outlive many compactions. */
    private static final int OWN_KEY_ONE_IN = 4;

    /** The errors that end a transaction: it has taken too long, or the producer's epoch is no longer valid. */
    static final Set<ErrorCode> ENDED = Set.of(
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
    /** The partitions of the batches that the application has yet to hand over. */
    private final Deque<PartitionId> left = new ArrayDeque<>();

    private final Map<PartitionId, Integer> sequences = new HashMap<>();

    private final OpenBatches open = new OpenBatches(this);

    /** The offsets of the transaction's acknowledged batches, by partition and sequence. */
    private final Map<PartitionId, TreeMap<Integer, Long>> offsets = new HashMap<>();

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
        return open.nextTarget().orElse(coordinator);
    }

    @Override
    void takeWork() {
        for (int more = left.isEmpty() ? 0 : 1 + cluster.random().nextInt(left.size()); more > 0; more--) {
            addBatch(left.removeFirst());
        }
    }

    @Override
    boolean hasRequest() {
        return stage == Stage.WRITING ? open.nextTarget().isPresent() : super.hasRequest();
    }

    @Override
    void leaves(long request) {
        if (stage == Stage.WRITING) {
            open.leaves(request);
        }
    }

    @Override
    void lost(long request) {
        open.lost(request);
    }

    @Override
    void send(SimulatedProcess to, long request) {
        if (open.has(request)) {
            boolean mayBeUnknown = cluster.metadata().hasOutdatedLeader(coordinator);
            open.send(to, request, error -> batchRefused(error, mayBeUnknown));
            return;
        }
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
                // A late request of an earlier stage is dropped.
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
        offsets.clear();
        transaction = id + "#" + ++transactions;
        commits = cluster.random().nextInt(3) != 0;
        int batches = 1 + cluster.random().nextInt(BATCHES_MAX);
        for (int i = 0; i < batches; i++) {
            left.add(ledger.get(cluster.random().nextInt(ledger.size())));
        }
        history.began(transaction, List.copyOf(left));
        stage = Stage.WRITING;
    }

    private void addBatch(PartitionId partition) {
        int sequence = sequences.merge(partition, 1, Integer::sum) - 1;
        long batchProducerId = producerId;
        short batchEpoch = producerEpoch;
        long timestampMs = cluster.network().nowMs();
        String value = transaction;
        boolean hasOwnKey =
                cluster.kindOf(partition.topic()) == LogHistory.Kind.COMPACTED && transactions % OWN_KEY_ONE_IN == 1;
        Supplier<ProduceRequest> request = () -> {
            BatchBuilder batch = hasOwnKey
                    ? new BatchBuilder().append(timestampMs, Records.bytes(value), Records.bytes(value))
                    : cluster.clients().batchOf(timestampMs, sequence, value);
            batch.producer(batchProducerId, batchEpoch, sequence).transactional();
            return Requests.produceRequest(-1, "", partition.partition(), Records.records(batch))
                    .transactionalId(id);
        };
        open.add(partition, request, offset -> written(partition, sequence, offset));
    }

    private void written(PartitionId partition, int sequence, long offset) {
        TreeMap<Integer, Long> known = offsets.computeIfAbsent(partition, any -> new TreeMap<>());
        known.put(sequence, offset);
        assertThat(List.copyOf(known.values()))
                .as("offsets of %s in %s", transaction, partition)
                .isSorted()
                .doesNotHaveDuplicates();
        if (left.isEmpty() && open.isEmpty()) {
            stage = Stage.ENDING;
        }
    }

    private void batchRefused(ErrorCode error, boolean mayBeUnknown) {
        if (error == ErrorCode.INVALID_PRODUCER_ID_MAPPING && mayBeUnknown) {
            // The partition's leader may have asked a former coordinator about the transaction. That broker does not
            // know new producers. In Kafka, too, the application then has to start another producer.
            startAgain();
        } else if (error == ErrorCode.POLICY_VIOLATION) {
            // The writer's next target may be its coordinator by now.
            failed(error, ledger.getFirst());
        } else {
            refused(error);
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
        open.abandon();
        stage = Stage.BEGINNING;
    }
}
