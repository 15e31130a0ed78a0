package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AddPartitionsToTxnRequest;
import io.ottla.wire.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.ottla.wire.message.AddPartitionsToTxnResponse;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;

/** A cluster with one transactional producer, whose requests the test sends one by one. */
final class ScriptedTransactions implements AutoCloseable {

    private static final String ID = "payments";
    private static final int PATIENCE_MS = 60_000;
    private static final int TIMEOUT_MS = 600_000;
    private static final Set<ErrorCode> PASSING = Set.of(
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.CONCURRENT_TRANSACTIONS);

    final SimulatedCluster cluster;

    /** Led by node 1 at first. */
    final PartitionId states;

    /** Led by node 2 at first, as are the partitions below. */
    final PartitionId offsets;

    final PartitionId debits;
    final PartitionId credits;

    private final boolean raisesEpoch;
    private final int timeoutMs;
    private long producerId;
    private short producerEpoch;

    /** @param version the producer's transaction version, 1 or 2 */
    ScriptedTransactions(int version) {
        this(version, TIMEOUT_MS);
    }

    /** @param timeoutMs the producer's timeout, which is also the longest that the brokers allow */
    ScriptedTransactions(int version, int timeoutMs) {
        this.timeoutMs = timeoutMs;
        raisesEpoch = version == 2;
        ClusterPlan plan = new ClusterPlan(
                Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.FLUSHES), id -> "transaction.max.timeout.ms=" + timeoutMs);
        cluster = new SimulatedCluster(plan, new SplittableRandom(version));
        cluster.start();
        states = create("__transaction_state", List.of(1, 2, 3));
        offsets = create("__consumer_offsets", List.of(2, 3, 1));
        debits = create("debits", List.of(2, 3, 1));
        credits = create("credits", List.of(2, 3, 1));
        startProducer();
    }

    private PartitionId create(String topic, List<Integer> replicas) {
        cluster.operator().createTopic(topic, replicas);
        cluster.run(200);
        return cluster.create(topic, 1).getFirst();
    }

    void startProducer() {
        var request = new InitProducerIdRequest().transactionalId(ID).transactionTimeoutMs(timeoutMs);
        InitProducerIdResponse response =
                ask(states, ApiKey.INIT_PRODUCER_ID, 5, request, InitProducerIdResponse::errorCode);
        producerId = response.producerId();
        producerEpoch = response.producerEpoch();
    }

    /** Writes the producer's first batch of its epoch to a partition. */
    ErrorCode write(PartitionId partition) {
        if (!raisesEpoch) {
            add(partition);
        }
        ProduceRequest request = Requests.produceRequest(
                        -1,
                        partition.topic(),
                        0,
                        Records.records(Records.builder(cluster.network().nowMs(), "value")
                                .producer(producerId, producerEpoch, 0)
                                .transactional()))
                .transactionalId(ID);
        return errorOf(
                partition,
                ApiKey.PRODUCE,
                raisesEpoch ? 12 : 11,
                request,
                (ProduceResponse response) -> response.responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
    }

    private void add(PartitionId partition) {
        var request = new AddPartitionsToTxnRequest()
                .v3AndBelowTransactionalId(ID)
                .v3AndBelowProducerId(producerId)
                .v3AndBelowProducerEpoch(producerEpoch)
                .v3AndBelowTopics(List.of(
                        new AddPartitionsToTxnTopic().name(partition.topic()).partitions(List.of(0))));
        errorOf(
                states,
                ApiKey.ADD_PARTITIONS_TO_TXN,
                3,
                request,
                (AddPartitionsToTxnResponse response) -> response.resultsByTopicV3AndBelow()
                        .getFirst()
                        .resultsByPartition()
                        .getFirst()
                        .partitionErrorCode());
    }

    /** Commits a group's offset within the transaction, in version 2. */
    ErrorCode writeOffset() {
        var request = new TxnOffsetCommitRequest()
                .transactionalId(ID)
                .groupId("group")
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .topics(List.of(new TxnOffsetCommitRequestTopic()
                        .name(debits.topic())
                        .partitions(List.of(new TxnOffsetCommitRequestPartition().committedOffset(1)))));
        return errorOf(
                offsets,
                ApiKey.TXN_OFFSET_COMMIT,
                5,
                request,
                (TxnOffsetCommitResponse response) ->
                        response.topics().getFirst().partitions().getFirst().errorCode());
    }

    ErrorCode commit() {
        return end(true);
    }

    ErrorCode end(boolean commits) {
        var request = new EndTxnRequest()
                .transactionalId(ID)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .committed(commits);
        EndTxnResponse response = ask(states, ApiKey.END_TXN, raisesEpoch ? 5 : 4, request, EndTxnResponse::errorCode);
        if (raisesEpoch && response.errorCode() == ErrorCode.NONE.code()) {
            producerEpoch = response.producerEpoch();
        }
        cluster.run(200);
        return ErrorCode.forCode(response.errorCode());
    }

    private <R extends ApiMessage> ErrorCode errorOf(
            PartitionId to, ApiKey api, int version, ApiMessage request, ToIntFunction<R> error) {
        return ErrorCode.forCode((short) error.applyAsInt(ask(to, api, version, request, error)));
    }

    /** Sends a request to a partition's leader, and again after an error that passes. */
    private <R extends ApiMessage> R ask(
            PartitionId to, ApiKey api, int version, ApiMessage request, ToIntFunction<R> error) {
        List<R> answers = new ArrayList<>();
        cluster.runUntil(api + " gets through", PATIENCE_MS, () -> {
            int before = answers.size();
            awaitLeader(to).<R>handle(api, version, request, answers::add);
            cluster.runUntil(api + " is answered", PATIENCE_MS, () -> answers.size() > before);
            return !PASSING.contains(ErrorCode.forCode((short) error.applyAsInt(answers.getLast())));
        });
        return answers.getLast();
    }

    private Optional<SimulatedProcess> leader(PartitionId id) {
        return cluster.running(cluster.metadata().of(id).leader())
                .filter(node -> node.isServing()
                        && node.partition(id) != null
                        && node.partition(id).leadership().leads());
    }

    SimulatedProcess awaitLeader(PartitionId id) {
        cluster.runUntil(id + " has a leader", PATIENCE_MS, () -> leader(id).isPresent());
        return leader(id).orElseThrow();
    }

    PartitionLog log(PartitionId id) {
        return awaitLeader(id).partition(id).log();
    }

    boolean isOpen(PartitionId id) {
        return log(id).lastStableOffset() < log(id).logEndOffset();
    }

    /** The offsets that {@code read_committed} consumers get. Fails if a transaction is open. */
    List<Long> committed(PartitionId id) {
        return TransactionHistory.committed(
                cluster.checks().of(id).orElseThrow().batches());
    }

    /** All nodes lose their power, and with it the records of one partition from an offset on. */
    void failPower(PartitionId id, long lostFromOffset) {
        cluster.hosts().forEach(SimulatedHost::losePower);
        cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
        new LostEnds(cluster).cut(id, lostFromOffset);
        cluster.hosts().forEach(SimulatedHost::start);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
