package io.ottla.bench.growth;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Builds the requests that fill a node, and their parts. */
final class Requests {
    static final int TIMEOUT_MS = 120_000;

    private Requests() {}

    /** @param settings each as KEY=VALUE */
    static CreateTopicsRequestData.CreatableTopic topic(String name, int partitions, String... settings) {
        var topic = new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) 1);
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            topic.configs()
                    .add(new CreateTopicsRequestData.CreatableTopicConfig()
                            .setName(parts[0])
                            .setValue(parts[1]));
        }
        return topic;
    }

    static CreateTopicsRequestData.CreatableTopic topicOnBrokerOne(String name, int partitions) {
        var topic = topic(name, -1).setReplicationFactor((short) -1);
        IntStream.range(0, partitions)
                .forEach(index -> topic.assignments()
                        .add(new CreateTopicsRequestData.CreatableReplicaAssignment()
                                .setPartitionIndex(index)
                                .setBrokerIds(List.of(1))));
        return topic;
    }

    static ProduceRequestData produce(String topic, int partition, int records, long timeMs) {
        SimpleRecord[] batch = IntStream.range(0, records)
                .mapToObj(index -> new SimpleRecord(timeMs, bytes("key-" + index), bytes("{\"total\":" + index + "}")))
                .toArray(SimpleRecord[]::new);
        var data = new ProduceRequestData.PartitionProduceData()
                .setIndex(partition)
                .setRecords(MemoryRecords.withRecords(Compression.NONE, batch));
        var request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(List.of(data)));
        return request;
    }

    static OffsetCommitRequestData commit(String group, String topic, int partitions) {
        var offsets = IntStream.range(0, partitions)
                .mapToObj(index -> new OffsetCommitRequestData.OffsetCommitRequestPartition().setPartitionIndex(index))
                .toList();
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(offsets)));
    }

    static ConsumerGroupHeartbeatRequestData join(String group, String member, String topic) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setRebalanceTimeoutMs(TIMEOUT_MS)
                .setSubscribedTopicNames(List.of(topic))
                .setTopicPartitions(List.of());
    }

    /** Allows all operations. A name that ends with a hyphen is a prefix. */
    static CreateAclsRequestData.AclCreation grant(String user, ResourceType type, String name, String host) {
        return new CreateAclsRequestData.AclCreation()
                .setPrincipal("User:" + user)
                .setResourceType(type.code())
                .setResourceName(name)
                .setResourcePatternType((name.endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL).code())
                .setHost(host)
                .setOperation(AclOperation.ALL.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    /** No password has this hash, whose making would take most of the time. */
    static AlterUserScramCredentialsRequestData.ScramCredentialUpsertion user(String name) {
        return new AlterUserScramCredentialsRequestData.ScramCredentialUpsertion()
                .setName(name)
                .setMechanism((byte) 2)
                .setIterations(4096)
                .setSalt(bytes(name))
                .setSaltedPassword(new byte[64]);
    }

    static AlterClientQuotasRequestData.EntryData quota(String user) {
        return new AlterClientQuotasRequestData.EntryData()
                .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                        .setEntityType("user")
                        .setEntityName(user)))
                .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                        .setKey("producer_byte_rate")
                        .setValue(1e6)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
