package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.EndTxnRequest;
import io.ottla.wire.message.EndTxnResponse;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Commits ever higher offsets of a group in transactions, and aborts some of them. After each one, the group must have
 * the offset of the last committed transaction.
 *
 * <pre>
 *   BEGINNING ──InitProducerId──► WRITING ──TxnOffsetCommit──► ENDING ──EndTxn──► ASKING ──OffsetFetch──► WRITING
 *   any stage ──producer fenced, or transaction aborted by the coordinator──► BEGINNING
 * </pre>
 */
final class TransactionalCommitter extends SimulatedClient {
    private static final long NO_OFFSET = -1;

    private final String id;
    private final PartitionId offsets;
    private final PartitionId states;
    private final String topic;

    /** The last offset whose commit was confirmed, and the later ones whose outcome is unknown. */
    private final Set<Long> possible = new TreeSet<>(Set.of(NO_OFFSET));

    private Stage stage = Stage.BEGINNING;
    private long producerId;
    private short producerEpoch;
    private long offset;
    private boolean commits;

    private enum Stage {
        BEGINNING,
        WRITING,
        ENDING,
        ASKING
    }

    /** @param id names both the group and the transactions */
    TransactionalCommitter(SimulatedCluster cluster, String id, PartitionId offsets, PartitionId states, String topic) {
        super(cluster);
        this.id = id;
        this.offsets = offsets;
        this.states = states;
        this.topic = topic;
    }

    @Override
    PartitionId target() {
        return stage == Stage.BEGINNING || stage == Stage.ENDING ? states : offsets;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        switch (stage) {
            case BEGINNING -> initialise(to, request);
            case WRITING -> write(to, request);
            case ENDING -> endTransaction(to, request);
            case ASKING -> ask(to, request);
        }
    }

    private void initialise(SimulatedProcess to, long request) {
        InitProducerIdRequest body = new InitProducerIdRequest()
                .transactionalId(id)
                .transactionTimeoutMs(cluster.plan().pace().requestTimeoutMs * 5 / 2);
        to.<InitProducerIdResponse>handle(
                ApiKey.INIT_PRODUCER_ID,
                5,
                body,
                response -> answer(to, request, () -> {
                    if (passes(response.errorCode(), Stage.WRITING)) {
                        begin(response.producerId(), response.producerEpoch());
                    }
                }));
    }

    private void begin(long nextId, short nextEpoch) {
        producerId = nextId;
        producerEpoch = nextEpoch;
        offset++;
        commits = cluster.random().nextInt(3) != 0;
    }

    private void write(SimulatedProcess to, long request) {
        boolean mayBeUnknown = cluster.metadata().hasOutdatedLeader(states);
        TxnOffsetCommitRequest body = new TxnOffsetCommitRequest()
                .transactionalId(id)
                .groupId(id)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .topics(List.of(new TxnOffsetCommitRequestTopic()
                        .name(topic)
                        .partitions(List.of(new TxnOffsetCommitRequestPartition().committedOffset(offset)))));
        to.<TxnOffsetCommitResponse>handle(
                ApiKey.TXN_OFFSET_COMMIT,
                5,
                body,
                response -> answer(to, request, () -> {
                    short error =
                            response.topics().getFirst().partitions().getFirst().errorCode();
                    if (mayBeUnknown && error == ErrorCode.INVALID_PRODUCER_ID_MAPPING.code()) {
                        // A former coordinator does not know new producers.
                        stage = Stage.BEGINNING;
                    } else {
                        passes(error, Stage.ENDING);
                    }
                }));
    }

    private void endTransaction(SimulatedProcess to, long request) {
        if (commits) {
            possible.add(offset);
        }
        EndTxnRequest body = new EndTxnRequest()
                .transactionalId(id)
                .producerId(producerId)
                .producerEpoch(producerEpoch)
                .committed(commits);
        to.<EndTxnResponse>handle(
                ApiKey.END_TXN,
                5,
                body,
                response -> answer(to, request, () -> {
                    if (passes(response.errorCode(), Stage.ASKING)) {
                        possible.removeIf(earlier -> commits && earlier < offset);
                        begin(response.producerId(), response.producerEpoch());
                    }
                }));
    }

    private void ask(SimulatedProcess to, long request) {
        // A former coordinator answers from its own state until it learns of its successor, as in Kafka.
        boolean mayBeOutdated = cluster.metadata().hasOutdatedLeader(offsets);
        OffsetFetchRequest body = new OffsetFetchRequest()
                .requireStable(true)
                .groups(List.of(new OffsetFetchRequestGroup()
                        .groupId(id)
                        .topics(List.of(
                                new OffsetFetchRequestTopics().name(topic).partitionIndexes(List.of(0))))));
        to.<OffsetFetchResponse>handle(
                ApiKey.OFFSET_FETCH,
                9,
                body,
                response -> answer(to, request, () -> {
                    if (!mayBeOutdated) {
                        told(response.groups().getFirst());
                    }
                }));
    }

    private void told(OffsetFetchResponseGroup group) {
        if (!passes(group.errorCode(), Stage.ASKING)) {
            return;
        }
        var partition = group.topics().getFirst().partitions().getFirst();
        if (partition.errorCode() != ErrorCode.UNSTABLE_OFFSET_COMMIT.code()
                && passes(partition.errorCode(), Stage.WRITING)) {
            assertThat(partition.committedOffset())
                    .as("committed offset of %s", id)
                    .isIn(possible);
            succeeded();
        }
    }

    /** Goes on to the next stage, unless the response has an error. */
    private boolean passes(short code, Stage next) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error == ErrorCode.NONE) {
            stage = next;
        } else if (TransactionalWriter.ENDED.contains(error)) {
            stage = Stage.BEGINNING;
        } else {
            failed(error);
        }
        return error == ErrorCode.NONE;
    }
}
