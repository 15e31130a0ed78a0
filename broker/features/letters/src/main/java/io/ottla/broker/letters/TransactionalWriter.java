package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Transactions;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A transactional producer that sends one batch at a time. A write adds its partition to the transaction, and each
 * transaction has its own epoch (KIP-890). It repeats requests in place, since consumers with {@code read_uncommitted}
 * get the records of an aborted transaction too.
 */
final class TransactionalWriter {
    /** A killed replay holds up the target's {@code read_committed} consumers for this long. */
    private static final int TRANSACTION_TIMEOUT_MS = 45_000;

    private static final int PRODUCE_TIMEOUT_MS = 10_000;
    private static final short ACKS_ALL = -1;
    private static final int FIRST_END_WITH_NEW_EPOCH = 5;

    /** The errors that are about a batch's content, such as a value that fits no schema. */
    private static final Set<ErrorCode> OF_CONTENT =
            EnumSet.of(ErrorCode.INVALID_RECORD, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE);

    private static final Set<ErrorCode> OF_FENCING =
            EnumSet.of(ErrorCode.PRODUCER_FENCED, ErrorCode.INVALID_PRODUCER_EPOCH);

    private final ClusterLink cluster;
    private final String transactionalId;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private long producerId;
    private short producerEpoch;

    /** Fences each earlier writer with this id, and ends its transaction. */
    TransactionalWriter(ClusterLink cluster, String transactionalId) throws IOException {
        this.cluster = cluster;
        this.transactionalId = transactionalId;
        var request = new InitProducerIdRequest()
                .transactionalId(transactionalId)
                .transactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
        InitProducerIdResponse given = cluster.insist(() -> {
            int coordinator = coordinator();
            requireNewProtocol(coordinator);
            var answer = cluster.brokers().ask(coordinator, request, InitProducerIdResponse.class);
            return check(useOfId(), Reply.of(answer, answer.errorCode(), null));
        });
        producerId = given.producerId();
        producerEpoch = given.producerEpoch();
    }

    private void requireNewProtocol(int brokerId) throws IOException {
        boolean isNew = Nodes.versions(cluster.brokers().preferring(brokerId)).apiKeys().stream()
                .anyMatch(api -> api.apiKey() == ApiKey.END_TXN.id() && api.maxVersion() >= FIRST_END_WITH_NEW_EPOCH);
        if (!isNew) {
            throw new LastingException("a replay needs the transactions of Ottla, or of Kafka 4.0 or later");
        }
    }

    private String useOfId() {
        return "use the transactional id " + transactionalId;
    }

    private int coordinator() throws IOException {
        return check(useOfId(), Transactions.coordinatorOf(cluster.brokers(), transactionalId));
    }

    /**
     * Appends a batch with the time of day as its timestamps, and returns its first offset. If the broker refuses its
     * content, the reply has the error, and the transaction can go on without it.
     */
    Reply<Long> append(Uuid topicId, TopicPartition partition, List<BatchRecord> records) throws IOException {
        int sequence = sequences.getOrDefault(partition, 0);
        BatchBuilder builder =
                new BatchBuilder().copyHeaders().transactional().producer(producerId, producerEpoch, sequence);
        long nowMs = cluster.clock().nowMs();
        records.forEach(each -> builder.append(nowMs, each.key(), each.value(), each.headers()));
        ByteBuffer batch = builder.build();
        AtomicInteger attempts = new AtomicInteger();
        Reply<Long> outcome = cluster.insist(() -> {
            LedPartition target = cluster.leaderOf(topicId, partition);
            // An earlier attempt may have stored the batch, and then only an abort keeps the progress true.
            boolean isFirst = attempts.incrementAndGet() == 1;
            Reply<Long> reply = produce(target, batch.duplicate());
            if (!isFirst || !OF_CONTENT.contains(reply.error())) {
                check("write to " + partition, reply);
            }
            return reply;
        });
        if (outcome.isOk()) {
            sequences.put(partition, sequence + records.size());
        }
        return outcome;
    }

    private Reply<Long> produce(LedPartition target, ByteBuffer batch) throws IOException {
        var data = new ProduceRequest.PartitionProduceData()
                .index(target.partition().partition())
                .records(new BufferRecords(batch));
        var request = new ProduceRequest()
                .transactionalId(transactionalId)
                .acks(ACKS_ALL)
                .timeoutMs(PRODUCE_TIMEOUT_MS)
                .topicData(List.of(new ProduceRequest.TopicProduceData()
                        .name(target.partition().topic())
                        .topicId(target.topicId())
                        .partitionData(List.of(data))));
        var answer = cluster.brokers()
                .askOnce(target.leader(), request, ProduceResponse.class)
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst();
        String message = answer.recordErrors().isEmpty()
                ? answer.errorMessage()
                : answer.recordErrors().getFirst().batchIndexErrorMessage();
        return Reply.of(answer.baseOffset(), answer.errorCode(), message);
    }

    /** Commits the transaction, or aborts it if it has no records. */
    void end() throws IOException {
        EndTxnResponse ended = cluster.insist(() -> end(!sequences.isEmpty()));
        producerId = ended.producerId();
        producerEpoch = ended.producerEpoch();
        sequences.clear();
    }

    /** Aborts the transaction, so that consumers need not wait for its timeout. The writer is of no use afterwards. */
    void abortAfter(IOException failure) {
        try {
            end(false);
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
        }
    }

    private EndTxnResponse end(boolean commits) throws IOException {
        var request = new EndTxnRequest()
                .transactionalId(transactionalId)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .committed(commits);
        var answer = cluster.brokers().ask(coordinator(), request, EndTxnResponse.class);
        return check("end a transaction", Reply.of(answer, answer.errorCode(), null));
    }

    private static <T> T check(String action, Reply<T> reply) throws IOException {
        if (OF_FENCING.contains(reply.error())) {
            throw new RefusedException(
                    ErrorCode.PRODUCER_FENCED,
                    "another replay of this topic has taken over, or a transaction has timed out");
        }
        return RefusedException.unless(action, reply);
    }
}
