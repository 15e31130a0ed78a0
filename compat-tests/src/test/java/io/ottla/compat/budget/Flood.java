package io.ottla.compat.budget;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/** The ways in which a client can make a broker keep more with each step. */
enum Flood {
    GROUPS_WITH_OFFSETS,
    OFFSETS_IN_TRANSACTIONS,
    CLASSIC_GROUPS,
    CLASSIC_MEMBER_IDS,
    CONSUMER_GROUPS,
    CONSUMER_MEMBERS,
    SHARE_GROUPS,
    SHARE_PARTITIONS,
    STREAMS_GROUPS,
    LARGE_STREAMS_GROUPS,
    TRANSACTIONAL_IDS,
    OPEN_TRANSACTIONS,
    PRODUCERS;

    static final String TOPIC = "flooded";
    static final int PARTITIONS = 25;
    /** Nothing expires while a test runs. */
    static final int TIMEOUT_MS = 900_000;

    private static final List<Integer> ALL =
            IntStream.range(0, PARTITIONS).boxed().toList();

    /** Sends the requests of one step, and returns the last answer. */
    AbstractResponse step(FloodClient client, int step) {
        String name = "flood-" + step;
        return switch (this) {
            case GROUPS_WITH_OFFSETS -> client.ask(commit(name), 8);
            case OFFSETS_IN_TRANSACTIONS -> commitInTransaction(client, name);
            case CLASSIC_GROUPS -> client.ask(join(name), 3);
            case CLASSIC_MEMBER_IDS -> client.ask(join("flood"), 5);
            case CONSUMER_GROUPS -> client.ask(consumer(name, List.of(TOPIC)), 1);
            case CONSUMER_MEMBERS ->
                client.ask(
                        consumer(
                                "flood",
                                IntStream.range(0, 200)
                                        .mapToObj(i -> step + "-" + i)
                                        .toList()),
                        1);
            case SHARE_GROUPS -> client.ask(worker(name), 1);
            case SHARE_PARTITIONS -> setOffsetsAndFetch(client, name);
            case STREAMS_GROUPS -> client.ask(streams(name, 2), 0);
            case LARGE_STREAMS_GROUPS -> client.ask(streams(name, 2_000), 0);
            case TRANSACTIONAL_IDS -> initialise(client, name);
            case OPEN_TRANSACTIONS -> openTransaction(client, name);
            case PRODUCERS -> client.ask(produce(step), 9);
        };
    }

    private static OffsetCommitRequestData commit(String groupId) {
        var partitions = ALL.stream()
                .map(index -> new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(index))
                .toList();
        return new OffsetCommitRequestData()
                .setGroupId(groupId)
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(TOPIC)
                        .setPartitions(partitions)));
    }

    /** The group is the same each time, so only the transactions keep more. */
    private static AbstractResponse commitInTransaction(FloodClient client, String id) {
        InitProducerIdResponse producer = initialise(client, id);
        var partitions = ALL.stream()
                .map(index -> new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition().setPartitionIndex(index))
                .toList();
        var commit = new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(producer.data().producerId())
                .setProducerEpoch(producer.data().producerEpoch())
                .setGroupId("flood")
                .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                        .setName(TOPIC)
                        .setPartitions(partitions)));
        return producer.data().errorCode() == 0 ? client.ask(commit, 5) : producer;
    }

    private static JoinGroupRequestData join(String groupId) {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setProtocolType("flood")
                .setSessionTimeoutMs(TIMEOUT_MS)
                .setRebalanceTimeoutMs(TIMEOUT_MS);
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("any")
                        .setMetadata(new byte[100]));
        return join;
    }

    private static ConsumerGroupHeartbeatRequestData consumer(String groupId, List<String> topics) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setRebalanceTimeoutMs(TIMEOUT_MS)
                .setSubscribedTopicNames(topics)
                .setTopicPartitions(List.of());
    }

    private static ShareGroupHeartbeatRequestData worker(String groupId) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setSubscribedTopicNames(List.of(TOPIC));
    }

    private static AbstractResponse setOffsetsAndFetch(FloodClient client, String groupId) {
        AlterShareGroupOffsetsRequestData alter = new AlterShareGroupOffsetsRequestData().setGroupId(groupId);
        alter.topics()
                .add(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(TOPIC)
                        .setPartitions(ALL.stream()
                                .map(index ->
                                        new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition()
                                                .setPartitionIndex(index))
                                .toList()));
        AbstractResponse altered = client.ask(alter, 0);
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(client.topicId());
        ALL.forEach(
                index -> topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(index)));
        ShareFetchRequestData fetch = new ShareFetchRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setMaxWaitMs(5)
                .setMinBytes(1)
                .setMaxRecords(1)
                .setBatchSize(1);
        fetch.topics().add(topic);
        return ((AlterShareGroupOffsetsResponseData) altered.data()).errorCode() == 0 ? client.ask(fetch, 1) : altered;
    }

    private static StreamsGroupHeartbeatRequestData streams(String groupId, int subtopologies) {
        var topology = new StreamsGroupHeartbeatRequestData.Topology()
                .setSubtopologies(IntStream.range(0, subtopologies)
                        .mapToObj(id -> new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId(String.valueOf(id))
                                .setSourceTopics(List.of(TOPIC)))
                        .toList());
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(Uuid.randomUuid().toString())
                .setProcessId("flood")
                .setRebalanceTimeoutMs(TIMEOUT_MS)
                .setTopology(topology)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    private static InitProducerIdResponse initialise(FloodClient client, String id) {
        return (InitProducerIdResponse) client.ask(
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(TIMEOUT_MS), 4);
    }

    private static AbstractResponse openTransaction(FloodClient client, String id) {
        InitProducerIdResponse producer = initialise(client, id);
        AddPartitionsToTxnRequestData add = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producer.data().producerId())
                .setV3AndBelowProducerEpoch(producer.data().producerEpoch());
        add.v3AndBelowTopics()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                        .setName(TOPIC)
                        .setPartitions(ALL));
        return producer.data().errorCode() == 0 ? client.ask(add, 3) : producer;
    }

    private static ProduceRequestData produce(long producerId) {
        var topic = new ProduceRequestData.TopicProduceData().setName(TOPIC);
        for (int index : ALL) {
            SimpleRecord record = new SimpleRecord(System.currentTimeMillis(), new byte[1]);
            topic.partitionData()
                    .add(new ProduceRequestData.PartitionProduceData()
                            .setIndex(index)
                            .setRecords(MemoryRecords.withIdempotentRecords(
                                    Compression.NONE, producerId, (short) 0, 0, record)));
        }
        ProduceRequestData produce =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        produce.topicData().add(topic);
        return produce;
    }
}
