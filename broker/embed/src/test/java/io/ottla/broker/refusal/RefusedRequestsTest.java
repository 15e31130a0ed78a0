package io.ottla.broker.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.ProduceRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A broker's record of refusals blames the client for bad input, and tells a user no name that the user may not see. */
@Timeout(60)
class RefusedRequestsTest {
    private Ottla broker;
    private FrameClient client;

    @BeforeEach
    void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("allow.everyone.if.no.acl.found", "true")
                .build());
        client = connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        broker.close();
    }

    /** Each invalid byte is read as U+FFFD, which takes three bytes in a response. */
    @Test
    void aLongNameThatIsNoUtf8IsTheClientsMistake() throws IOException {
        var topic = new MetadataRequestTopic().name("x".repeat(20_000));
        byte[] request = Calls.request(ApiKey.METADATA, 1, 1, new MetadataRequest().topics(List.of(topic)));
        Arrays.fill(request, request.length - 20_000, request.length, (byte) 0xff);

        try (FrameClient faulty = connect()) {
            faulty.send(request);
            assertThat(faulty.isClosedByBroker()).isTrue();
        }

        assertThat(refusals()).extracting(Refusal::cause).containsExactly(Cause.REQUEST_UNREADABLE);
    }

    /** With acks=0, each bad batch closes its connection. */
    @Test
    void badBatchesOnManyConnectionsLogFewLines() throws IOException {
        Uuid unused = create("orders");
        var partition = new ProduceRequest.PartitionProduceData().records(new BufferRecords(ByteBuffer.allocate(80)));
        var topic = new ProduceRequest.TopicProduceData().name("orders").partitionData(List.of(partition));
        byte[] request = Calls.request(ApiKey.PRODUCE, 9, 1, new ProduceRequest().topicData(List.of(topic)));

        try (LogLines log = new LogLines("io.ottla")) {
            for (int i = 0; i < 20; i++) {
                try (FrameClient faulty = connect()) {
                    faulty.send(request);
                    assertThat(faulty.isClosedByBroker()).isTrue();
                }
            }
            assertThat(log.warnings())
                    .filteredOn(line -> line.contains("orders"))
                    .hasSizeBetween(2, 8);
        }
    }

    @Test
    void aUserDoesNotLearnTheNameOfAHiddenTopicFromTheUsersOwnRefusal() throws IOException {
        Uuid hiddenId = create("merger");
        var acls = List.of(
                denyAll(ResourceType.CLUSTER, "kafka-cluster"),
                denyAll(ResourceType.TOPIC, "orders"),
                denyAll(ResourceType.TOPIC, "merger"));
        client.send(Calls.request(ApiKey.CREATE_ACLS, 3, 1, new CreateAclsRequest().creations(acls)));
        client.read();

        var byId = new MetadataRequestTopic().name(null).topicId(hiddenId);
        while (errorOf(byId) != ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            Thread.onSpinWait();
        }
        assertThat(errorOf(new MetadataRequestTopic().name("orders"))).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);

        assertThat(refusals())
                .extracting(Refusal::resource)
                .containsExactly(Optional.empty(), Optional.of(new Refusal.Resource(ResourceKind.TOPIC, "orders")));
    }

    @Test
    void aTopicThatMayNotBeCreatedCountsAsAWrongName() throws IOException {
        var acls = List.of(
                denyAll(ResourceType.CLUSTER, "kafka-cluster"),
                denyAll(ResourceType.TOPIC, "ordres").operation(AclOperation.CREATE.code()),
                denyAll(ResourceType.TOPIC, "ordres")
                        .operation(AclOperation.WRITE.code())
                        .permissionType(AclPermissionType.ALLOW.code()));
        client.send(Calls.request(ApiKey.CREATE_ACLS, 3, 1, new CreateAclsRequest().creations(acls)));
        client.read();

        assertThat(errorOf(new MetadataRequestTopic().name("ordres"))).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);

        assertThat(refusals()).extracting(Refusal::cause).containsExactly(Cause.TOPIC_NOT_CREATED);
    }

    private static CreateAclsRequest.AclCreation denyAll(ResourceType type, String name) {
        return new CreateAclsRequest.AclCreation()
                .resourceType(type.code())
                .resourceName(name)
                .resourcePatternType(PatternType.LITERAL.code())
                .principal("User:ANONYMOUS")
                .host("*")
                .operation(AclOperation.ALL.code())
                .permissionType(AclPermissionType.DENY.code());
    }

    private FrameClient connect() throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }

    private Uuid create(String name) throws IOException {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name(name)
                .numPartitions(1)
                .replicationFactor((short) 1);
        client.send(Calls.request(ApiKey.CREATE_TOPICS, 7, 1, new CreateTopicsRequest().topics(List.of(topic))));
        return Calls.response(client.read(), ApiKey.CREATE_TOPICS, 7, 1, CreateTopicsResponse::read)
                .topics()
                .getFirst()
                .topicId();
    }

    private ErrorCode errorOf(MetadataRequestTopic topic) throws IOException {
        client.send(Calls.request(ApiKey.METADATA, 12, 1, new MetadataRequest().topics(List.of(topic))));
        return ErrorCode.forCode(Calls.response(client.read(), ApiKey.METADATA, 12, 1, MetadataResponse::read)
                .topics()
                .getFirst()
                .errorCode());
    }

    private List<Refusal> refusals() throws IOException {
        var questions = List.of(SignsField.WANTED.getFirst(), RefusalsField.question());
        client.send(Calls.request(
                ApiKey.DESCRIBE_CLUSTER, 0, 1, new DescribeClusterRequest().unknownTaggedFields(questions)));
        var response = Calls.response(client.read(), ApiKey.DESCRIBE_CLUSTER, 0, 1, DescribeClusterResponse::read);
        return RefusalsField.in(response.unknownTaggedFields()).stream()
                .map(Tally::latest)
                .toList();
    }
}
