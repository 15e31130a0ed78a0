package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.coordinator.group.GroupCoordinatorKind;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.guard.GuardedPartitions;
import io.ottla.broker.coordinator.guard.LostMarkers;
import io.ottla.broker.coordinator.guard.Markers;
import io.ottla.broker.coordinator.guard.Transactions;
import io.ottla.broker.coordinator.guard.Transactions.Producer;
import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.Levels;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.ottla.wire.message.TxnOffsetCommitRequest;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests offsets that are committed as part of a transaction.
 *
 * <p>The text {@code add tx 9/0 [topic-0]} stands for a request to the transaction coordinator. It adds partition 0 of
 * {@code topic} to the transaction {@code tx}. The producer has id 9 and epoch 0.
 */
class TxnOffsetCommitTest {
    private static final TopicPartition OFFSETS = new TopicPartition(GroupCoordinatorKind.TOPIC, 0);
    private static final Producer PRODUCER = new Producer(9, 0);
    // Versions of TxnOffsetCommit. From version 5 on, the broker adds the partition of __consumer_offsets to the
    // transaction. Older clients add it themselves.
    private static final int OLD_CLIENT = 3;
    private static final int NEW_CLIENT = 5;
    private static final int BY_ID = 6;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final Requests requests = new Requests(broker);
    private final Coordinators<GroupCommand, GroupEvent, ApiMessage> coordinators =
            new Coordinators<>(kind(), broker.service, new CoordinatorMetrics(metrics, "group_coordinator"));
    private final GroupRequests groups = new GroupRequests(coordinators);
    private final TxnOffsetCommitHandler handler = new TxnOffsetCommitHandler(
            groups,
            () -> broker.service.views().current().image(),
            new GuardedPartitions(broker.service.partitions(), requests.guards));
    private final OffsetFetchHandler fetch = new OffsetFetchHandler(
            groups, () -> broker.service.views().current().image());
    private final Transactions transactions =
            new Transactions(requests, new Markers(broker.service.partitions(), coordinators, new LostMarkers()));

    private final Uuid topicId;

    TxnOffsetCommitTest() {
        coordinators.begin();
        broker.createTopic(GroupCoordinatorKind.TOPIC, 1);
        topicId = broker.createTopic("topic", 2);
    }

    private static GroupCoordinatorKind kind() {
        var configs = SingleNode.configs();
        GroupCoordinatorSettings settings = new GroupCoordinatorSettings(
                1,
                (short) 1,
                1 << 20,
                0,
                5_000,
                4_096,
                1L << 40,
                600_000,
                new ClassicSettings(Integer.MAX_VALUE, 0, 6_000, 1_800_000));
        return new GroupCoordinatorKind(settings, any -> configs, new Random(1), (effect, origin) -> {});
    }

    @Test
    void theOffsetsTakeEffectWhenTheTransactionIsCommitted() {
        assertThat(committed(NEW_CLIENT, 7)).isEqualTo(ErrorCode.NONE);
        assertThat(fetched(false).committedOffset()).isEqualTo(-1);

        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);

        assertThat(fetched(true).committedOffset()).isEqualTo(7);
        assertThat(requests.transactions.asked).containsExactly("add tx 9/0 [__consumer_offsets-0]");
    }

    @Test
    void aCommitOfNoProducerIsRefusedEvenWithoutVerification() {
        requests.guards.configure(false);

        assertThat(error(OLD_CLIENT, request(0, 7).producerId(-1))).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        assertThat(error(OLD_CLIENT, request(0, 7).producerEpoch((short) -1)))
                .isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(committed(OLD_CLIENT, 8)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void metricsCountTheOffsetsAndTheirGroups() {
        committed(NEW_CLIENT, 7);
        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);
        broker.advance(30_000);

        assertThat(Levels.of(metrics, MetricName.of("group_coordinator_offset_commits_total")))
                .isEqualTo(1);
        assertThat(Levels.of(metrics, MetricName.of("group_coordinator_offsets")))
                .isEqualTo(1);
        Map<String, String> emptyClassic = Map.of("protocol", "classic", "state", "Empty");
        assertThat(Levels.of(metrics, new MetricName("group_coordinator_groups", emptyClassic)))
                .isEqualTo(1);
    }

    @Test
    void aClientThatRequiresStableOffsetsGetsAnErrorUntilTheTransactionHasEnded() {
        committed(OLD_CLIENT, 7);
        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);
        committed(OLD_CLIENT, 8);

        assertThat(ErrorCode.forCode(fetched(true).errorCode())).isEqualTo(ErrorCode.UNSTABLE_OFFSET_COMMIT);
        assertThat(fetched(false).committedOffset()).isEqualTo(7);

        transactions.end(Transactions.abort(PRODUCER, 1), OFFSETS);
        assertThat(fetched(true).errorCode()).isZero();
        assertThat(fetched(true).committedOffset()).isEqualTo(7);
    }

    @Test
    void offsetsStayPendingWhenTheLeaderChanges() {
        committed(OLD_CLIENT, 7);
        broker.elect(broker.partition(OFFSETS.topic(), 0).topicId(), 0, 2);
        broker.elect(broker.partition(OFFSETS.topic(), 0).topicId(), 0, SimulatedBroker.NODE_ID);

        assertThat(ErrorCode.forCode(fetched(true).errorCode())).isEqualTo(ErrorCode.UNSTABLE_OFFSET_COMMIT);
        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);
        assertThat(fetched(true).committedOffset()).isEqualTo(7);
    }

    @Test
    void pendingOffsetsAreDeletedWithTheirGroup() {
        committed(OLD_CLIENT, 7);
        broker.call(new DeleteGroupsHandler(groups), 2, new DeleteGroupsRequest().groupsNames(List.of("group")));

        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);

        assertThat(fetched(true).committedOffset()).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({
        "1, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE",
        "2, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_LOAD_IN_PROGRESS",
        "5, NETWORK_EXCEPTION, COORDINATOR_LOAD_IN_PROGRESS",
        "5, OPERATION_NOT_ATTEMPTED, COORDINATOR_LOAD_IN_PROGRESS",
        "3, TRANSACTION_ABORTABLE, INVALID_TXN_STATE",
        "4, TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
        "4, PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
        "4, CONCURRENT_TRANSACTIONS, CONCURRENT_TRANSACTIONS",
        "5, INVALID_PRODUCER_ID_MAPPING, INVALID_PRODUCER_ID_MAPPING"
    })
    void theCoordinatorsErrorIsTranslatedForTheClient(int version, ErrorCode said, ErrorCode expected) {
        requests.transactions.say(said);
        assertThat(committed(version, 7)).isEqualTo(expected);
        assertThat(fetched(true).errorCode()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {OLD_CLIENT, 4})
    void offsetsAreRefusedWhileTheLastTransactionIsEnding(int version) {
        requests.transactions.sayInTurn(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(committed(version, 7)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(fetched(true).errorCode()).as("pending offsets").isZero();

        assertThat(committed(version, 7)).isEqualTo(ErrorCode.NONE);
        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);
        assertThat(fetched(true).committedOffset()).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"5, ILLEGAL_GENERATION", "6, GROUP_ID_NOT_FOUND"})
    void aMemberOfAnUnknownGroupIsRefused(int version, ErrorCode expected) {
        assertThat(error(version, request(0, 7).memberId("me").generationIdOrMemberEpoch(4)))
                .isEqualTo(expected);
    }

    @Test
    void topicsAreGivenByIdSinceVersion6() {
        TxnOffsetCommitRequest request = request(0, 7);
        request.topics(List.of(byId(topicId), byId(new Uuid(5, 5))));

        TxnOffsetCommitResponse response = broker.call(handler, BY_ID, request);

        assertThat(response.topics())
                .extracting(topic -> topic.topicId() + " "
                        + ErrorCode.forCode(topic.partitions().getFirst().errorCode()))
                .containsExactlyInAnyOrder(topicId + " NONE", new Uuid(5, 5) + " UNKNOWN_TOPIC_ID");
        transactions.end(Transactions.commit(PRODUCER, 1), OFFSETS);
        assertThat(fetched(true).committedOffset()).isEqualTo(7);
    }

    @Test
    void aFencedProducerCannotCommitOffsets() {
        committed(NEW_CLIENT, 7);
        transactions.end(Transactions.commit(new Producer(9, 1), 2), OFFSETS);

        assertThat(committed(NEW_CLIENT, 8)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void missingPartitionsHaveTheirOwnError() {
        TxnOffsetCommitRequest request = request(5, 7);
        request.topics().getFirst().partitions(List.of(partition(0, 7), partition(5, 7)));

        TxnOffsetCommitResponse response = broker.call(handler, NEW_CLIENT, request);

        assertThat(response.topics()).hasSize(1);
        assertThat(response.topics().getFirst().partitions())
                .extracting(answer -> answer.partitionIndex() + " " + ErrorCode.forCode(answer.errorCode()))
                .containsExactlyInAnyOrder("0 NONE", "5 UNKNOWN_TOPIC_OR_PARTITION");
    }

    @Test
    void aGroupNeedsAName() {
        assertThat(error(NEW_CLIENT, request(0, 7).groupId(""))).isEqualTo(ErrorCode.INVALID_GROUP_ID);
    }

    private ErrorCode committed(int version, long offset) {
        return error(version, request(0, offset));
    }

    private ErrorCode error(int version, TxnOffsetCommitRequest request) {
        TxnOffsetCommitResponse response = broker.call(handler, version, request);
        return ErrorCode.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private static TxnOffsetCommitRequestTopic byId(Uuid topicId) {
        return new TxnOffsetCommitRequestTopic().topicId(topicId).partitions(List.of(partition(0, 7)));
    }

    private TxnOffsetCommitRequest request(int partition, long offset) {
        return new TxnOffsetCommitRequest()
                .transactionalId("tx")
                .groupId("group")
                .producerId(PRODUCER.id())
                .producerEpoch((short) PRODUCER.epoch())
                .topics(List.of(new TxnOffsetCommitRequestTopic()
                        .name("topic")
                        .topicId(topicId)
                        .partitions(List.of(partition(partition, offset)))));
    }

    private static TxnOffsetCommitRequestPartition partition(int partition, long offset) {
        return new TxnOffsetCommitRequestPartition()
                .partitionIndex(partition)
                .committedOffset(offset)
                .committedMetadata("");
    }

    private OffsetFetchResponsePartitions fetched(boolean requireStable) {
        OffsetFetchRequest request = new OffsetFetchRequest()
                .requireStable(requireStable)
                .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .groupId("group")
                        .memberId(null)
                        .memberEpoch(-1)
                        .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopics()
                                .name("topic")
                                .partitionIndexes(List.of(0))))));
        return broker.call(fetch, 9, request)
                .groups()
                .getFirst()
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }
}
