package io.ottla.compat.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.apache.kafka.common.requests.ListTransactionsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetDeleteResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests answers that depend on a client's rights: lists, sets of operations, and results for single topics. */
class AnswersByRightsTest {
    private static final String CLIENT = "127.0.0.2";

    /** The client has some rights to the topic, group and transactional id of this name. */
    private static final String OWN = "own";

    /** The client may describe the share group of this name. */
    private static final String OWN_QUEUE = "queue";

    /** The client has no right to the topic, group and transactional id of this name. */
    private static final String FOREIGN = "foreign";

    private static final int READ_AND_DESCRIBE = 1 << AclOperation.READ.code() | 1 << AclOperation.DESCRIBE.code();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void answersShowOnlyWhatTheClientMaySee(TargetKind kind) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .withQuickGroups()
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true");
        try (Target target = kind.create(settings)) {
            target.start();
            create(target);
            ClientAt client = new ClientAt(target, CLIENT);

            listsLeaveOutWhatIsForeign(client);
            operationsAreThoseOfTheClient(client);
            offsetsAreDeletedOnlyOfOwnTopics(client);
            ClientAt owner = new ClientAt(target, "127.0.0.1");
            aConsumerGroupWithAForeignTopicIsNotDescribed(owner, client);
            aShareGroupWithAForeignTopicIsNotDescribed(owner, client);
        }
    }

    private static void create(Target target) {
        List<AclBinding> rules = new ArrayList<>();
        Right.TYPES.forEach(
                type -> rules.add(new Right(type, AclOperation.ALL).rule(AclPermissionType.ALLOW, "127.0.0.1")));
        rules.add(own(ResourceType.TOPIC, AclOperation.READ));
        rules.add(own(ResourceType.GROUP, AclOperation.READ));
        rules.add(own(ResourceType.GROUP, AclOperation.DELETE));
        rules.add(own(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE));
        rules.add(allow(ResourceType.GROUP, OWN_QUEUE, AclOperation.DESCRIBE));
        for (String name : List.of(OWN, FOREIGN)) {
            Clients.createTopic(target, name, 1, Map.of());
            try (Producer<String, String> producer = Clients.producer(target, Map.of("transactional.id", name))) {
                producer.initTransactions();
            }
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(
                new TopicPartition(OWN, 0), new OffsetAndMetadata(0),
                new TopicPartition(FOREIGN, 0), new OffsetAndMetadata(0));
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.alterConsumerGroupOffsets(OWN, offsets).all());
            Clients.get(admin.alterConsumerGroupOffsets(FOREIGN, offsets).all());
            Clients.get(admin.createAcls(rules).all());
        }
    }

    private static AclBinding own(ResourceType type, AclOperation operation) {
        return allow(type, OWN, operation);
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", CLIENT, operation, AclPermissionType.ALLOW));
    }

    private static void aConsumerGroupWithAForeignTopicIsNotDescribed(ClientAt owner, ClientAt client)
            throws IOException {
        ConsumerGroupHeartbeatRequestData join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(OWN)
                .setMemberId("member")
                .setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of(FOREIGN))
                .setTopicPartitions(List.of());
        var describe = new ConsumerGroupDescribeRequestData().setGroupIds(List.of(OWN));

        onlyTheOwnerSeesTheAssignment(owner, client, join, describe);
    }

    private static void aShareGroupWithAForeignTopicIsNotDescribed(ClientAt owner, ClientAt client) throws IOException {
        ShareGroupHeartbeatRequestData join = new ShareGroupHeartbeatRequestData()
                .setGroupId(OWN_QUEUE)
                .setMemberId("member")
                .setSubscribedTopicNames(List.of(FOREIGN));
        var describe = new ShareGroupDescribeRequestData().setGroupIds(List.of(OWN_QUEUE));

        onlyTheOwnerSeesTheAssignment(owner, client, join, describe);
    }

    private static void onlyTheOwnerSeesTheAssignment(
            ClientAt owner, ClientAt client, ApiMessage join, ApiMessage describe) throws IOException {
        ApiKeys describing = ApiKeys.forId(describe.apiKey());
        Await.until(Duration.ofMinutes(1), () -> "the member's assignment", () -> {
            try {
                owner.ask(ApiKeys.forId(join.apiKey()), 1, join);
                return owner.ask(describing, 1, describe).data().toString().contains("topicName='" + FOREIGN);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        AbstractResponse hidden = client.ask(describing, 1, describe);

        assertThat(hidden.errorCounts()).containsOnlyKeys(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(hidden.data().toString()).doesNotContain(FOREIGN, "errorMessage=null");
    }

    private static void listsLeaveOutWhatIsForeign(ClientAt client) throws IOException {
        assertThat(topics(client)).extracting(MetadataResponseTopic::name).containsExactly(OWN);
        DescribeTopicPartitionsResponse partitions = (DescribeTopicPartitionsResponse)
                client.ask(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, 0, new DescribeTopicPartitionsRequestData());
        assertThat(partitions.data().topics()).extracting(topic -> topic.name()).containsExactly(OWN);
        ListGroupsResponse groups =
                (ListGroupsResponse) client.ask(ApiKeys.LIST_GROUPS, 4, new ListGroupsRequestData());
        assertThat(groups.data().groups())
                .extracting(ListGroupsResponseData.ListedGroup::groupId)
                .containsExactly(OWN);
        ListTransactionsResponse transactions =
                (ListTransactionsResponse) client.ask(ApiKeys.LIST_TRANSACTIONS, 0, new ListTransactionsRequestData());
        assertThat(transactions.data().transactionStates())
                .extracting(ListTransactionsResponseData.TransactionState::transactionalId)
                .containsExactly(OWN);
    }

    private static void operationsAreThoseOfTheClient(ClientAt client) throws IOException {
        assertThat(topics(client))
                .extracting(MetadataResponseTopic::topicAuthorizedOperations)
                .containsExactly(READ_AND_DESCRIBE);
        DescribeGroupsResponse group = (DescribeGroupsResponse) client.ask(
                ApiKeys.DESCRIBE_GROUPS,
                5,
                new DescribeGroupsRequestData().setGroups(List.of(OWN)).setIncludeAuthorizedOperations(true));
        assertThat(group.data().groups().getFirst().authorizedOperations())
                .isEqualTo(READ_AND_DESCRIBE | 1 << AclOperation.DELETE.code());
        DescribeClusterResponse cluster = (DescribeClusterResponse) client.ask(
                ApiKeys.DESCRIBE_CLUSTER,
                0,
                new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
        assertThat(cluster.data().clusterAuthorizedOperations()).isZero();
    }

    private static List<MetadataResponseTopic> topics(ClientAt client) throws IOException {
        MetadataRequestData all = new MetadataRequestData().setTopics(null).setIncludeTopicAuthorizedOperations(true);
        return List.copyOf(((MetadataResponse) client.ask(ApiKeys.METADATA, 12, all))
                .data()
                .topics());
    }

    private static void offsetsAreDeletedOnlyOfOwnTopics(ClientAt client) throws IOException {
        OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection topics =
                new OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection();
        for (String name : List.of(OWN, FOREIGN)) {
            topics.add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                    .setName(name)
                    .setPartitions(List.of(new OffsetDeleteRequestData.OffsetDeleteRequestPartition())));
        }
        OffsetDeleteResponseData answer = ((OffsetDeleteResponse) client.ask(
                        ApiKeys.OFFSET_DELETE,
                        0,
                        new OffsetDeleteRequestData().setGroupId(OWN).setTopics(topics)))
                .data();
        assertThat(error(answer, OWN)).isEqualTo(Errors.NONE);
        assertThat(error(answer, FOREIGN)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private static Errors error(OffsetDeleteResponseData answer, String topic) {
        return Errors.forCode(answer.topics().find(topic).partitions().find(0).errorCode());
    }
}
