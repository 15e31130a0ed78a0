package io.ottla.bench.greedy;

import static io.ottla.bench.greedy.Filling.each;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/**
 * A row of the table: what 200 clients send at once. Each API of the node has a row with {@link WideRequests}. The
 * other rows have small requests with large responses or much work.
 *
 * @param frames the clients divide these among themselves
 * @param readsResponses false for clients that are stuck
 */
record CostlyCase(String name, Supplier<List<Frame>> frames, boolean readsResponses) {
    /** These take state away, so they come last. */
    private static final List<ApiKeys> DELETING =
            List.of(ApiKeys.DELETE_RECORDS, ApiKeys.OFFSET_DELETE, ApiKeys.DELETE_GROUPS, ApiKeys.DELETE_TOPICS);

    private static final byte ANY = 1;

    static List<CostlyCase> all(FullNode node) throws IOException {
        List<CostlyCase> cases = new ArrayList<>(ofCoordinators());
        cases.addAll(ofMetadata());
        cases.addAll(ofLogs());
        try (RawClient client = node.connectGreedy()) {
            ((ApiVersionsResponse) client.ask(new ApiVersionsRequestData(), 2))
                    .data().apiKeys().stream()
                            .filter(offered -> ApiKeys.hasId(offered.apiKey()))
                            .sorted(Comparator.comparingInt(
                                    offered -> DELETING.indexOf(ApiKeys.forId(offered.apiKey()))))
                            .forEach(offered -> {
                                ApiKeys api = ApiKeys.forId(offered.apiKey());
                                Supplier<List<Frame>> wide =
                                        () -> WideRequests.of(api, offered.maxVersion(), node.largeTopicId());
                                cases.add(new CostlyCase("wide " + api.name, wide, true));
                            });
        }
        return cases;
    }

    private static CostlyCase of(String name, ApiMessage request, int version) {
        return new CostlyCase(name, () -> List.of(Frame.of(request, version)), true);
    }

    private CostlyCase unread() {
        return new CostlyCase(name + " unread", frames, false);
    }

    private static List<CostlyCase> ofCoordinators() {
        CostlyCase groups = of("ListGroups", new ListGroupsRequestData(), 5);
        var all = new OffsetFetchRequestData.OffsetFetchRequestGroup()
                .setGroupId(FullNode.group(0))
                .setTopics(null);
        return List.of(
                groups,
                groups.unread(),
                of("OffsetFetch of all", new OffsetFetchRequestData().setGroups(List.of(all, all, all)), 9),
                of(
                        "ConsumerGroupDescribe",
                        new ConsumerGroupDescribeRequestData().setGroupIds(each(0, 3, any -> FullNode.group(1))),
                        1),
                of("ListTransactions", new ListTransactionsRequestData(), 2),
                of(
                        "ListTransactions by pattern",
                        new ListTransactionsRequestData()
                                .setTransactionalIdPattern(String.join("|", each(0, 5, index -> ".*x" + index + ".*"))),
                        2));
    }

    private static List<CostlyCase> ofMetadata() {
        CostlyCase configs = of("DescribeConfigs of all topics", configs(FullNode.TOPICS, 2, null), 4);
        var creation = new CreateTopicsRequestData().setValidateOnly(true).setTimeoutMs(10_000);
        creation.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("new")
                        .setNumPartitions(FullNode.LARGE_TOPIC_PARTITIONS)
                        .setReplicationFactor((short) 1));
        return List.of(
                of(
                        "Metadata of all topics",
                        new MetadataRequestData().setTopics(null).setIncludeTopicAuthorizedOperations(true),
                        12),
                of("DescribeTopicPartitions", new DescribeTopicPartitionsRequestData(), 0),
                configs,
                configs.unread(),
                of("DescribeConfigs of the broker", configs(500, 4, "1"), 4),
                of("ListConfigResources", new ListConfigResourcesRequestData(), 1),
                of("DescribeAcls", anyAcl(), 3),
                of("DeleteAcls by many filters", aclFilters(), 3),
                of("DescribeClientQuotas", new DescribeClientQuotasRequestData(), 1),
                of("ElectLeaders of all", new ElectLeadersRequestData().setTopicPartitions(null), 2),
                of("ListPartitionReassignments", new ListPartitionReassignmentsRequestData().setTopics(null), 0),
                of("CreateTopics with many partitions", creation, 7));
    }

    /** @param name null for the node's topics */
    private static ApiMessage configs(int count, int type, String name) {
        return new DescribeConfigsRequestData()
                .setIncludeDocumentation(true)
                .setIncludeSynonyms(true)
                .setResources(each(
                        0,
                        count,
                        index -> new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType((byte) type)
                                .setResourceName(name == null ? FullNode.topic(index) : name)));
    }

    private static ApiMessage anyAcl() {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter(ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(ANY)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ANY)
                .setPermissionType(ANY);
    }

    private static ApiMessage aclFilters() {
        return new DeleteAclsRequestData()
                .setFilters(each(
                        0,
                        10_000,
                        index -> new DeleteAclsRequestData.DeleteAclsFilter()
                                .setResourceTypeFilter(ANY)
                                .setResourceNameFilter(null)
                                .setPatternTypeFilter(ANY)
                                .setPrincipalFilter("User:former-" + index)
                                .setHostFilter(null)
                                .setOperation(ANY)
                                .setPermissionType(ANY)));
    }

    private static List<CostlyCase> ofLogs() {
        var producers = new DescribeProducersRequestData.TopicRequest()
                .setName(FullNode.topic(0))
                .setPartitionIndexes(each(0, 300, index -> index % 100));
        return List.of(
                of("DescribeLogDirs", new DescribeLogDirsRequestData().setTopics(null), 4),
                of(
                        "DescribeProducers",
                        new DescribeProducersRequestData()
                                .setTopics(new DescribeProducersRequestData.TopicRequestCollection(
                                        List.of(producers).iterator())),
                        0),
                of("Fetch of all partitions", fetch(0), 12),
                of("Fetch of all partitions", fetch(0), 12).unread(),
                of("Fetch that waits", fetch(2_000), 12),
                of("Produce to all partitions", produce(0, FullNode.LARGE_TOPIC_PARTITIONS, Compression.NONE, 1, 1), 9),
                of(
                        "Produce that unpacks to 50 MB",
                        produce(1, 1, Compression.gzip().build(), 50, 1 << 20),
                        9));
    }

    private static ApiMessage fetch(int waitMs) {
        var topic = new FetchRequestData.FetchTopic()
                .setTopic(FullNode.topic(0))
                .setPartitions(each(
                        0,
                        FullNode.LARGE_TOPIC_PARTITIONS,
                        index -> new FetchRequestData.FetchPartition()
                                .setPartition(index)
                                .setPartitionMaxBytes(1 << 20)));
        return new FetchRequestData()
                .setMaxWaitMs(waitMs)
                .setMinBytes(50 << 20)
                .setMaxBytes(50 << 20)
                .setTopics(List.of(topic));
    }

    private static ApiMessage produce(int topic, int partitions, Compression codec, int records, int recordBytes) {
        SimpleRecord zeros = new SimpleRecord(System.currentTimeMillis(), new byte[recordBytes]);
        MemoryRecords batch =
                MemoryRecords.withRecords(codec, each(0, records, any -> zeros).toArray(SimpleRecord[]::new));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(10_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(FullNode.topic(topic))
                        .setPartitionData(each(
                                0,
                                partitions,
                                index -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(index)
                                        .setRecords(batch))));
        return request;
    }
}
