package io.ottla.compat.acl;

import static org.apache.kafka.common.protocol.Errors.CLUSTER_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.GROUP_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.TOPIC_AUTHORIZATION_FAILED;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The rights that a client needs for administration, such as creating topics. A part of {@link RightsTable}. */
final class AdminRights {
    private static final String TOPIC = "no-topic";
    private static final String GROUP = "no-group";

    private static final int TIMEOUT_MS = 10_000;

    private AdminRights() {}

    static List<Row> rows() {
        return Stream.concat(ofTopicsAndConfigs().stream(), ofCluster().stream())
                .toList();
    }

    /** The rows for the listener of a controller. */
    static List<Row> atControllers() {
        return List.of(
                needs(AclOperation.CLUSTER_ACTION, ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(8, "1")),
                needs(AclOperation.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(4, "")),
                needs(AclOperation.DESCRIBE_CONFIGS, ApiKeys.DESCRIBE_CONFIGS, 4, describeConfigs(8, "1")),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.DESCRIBE_CLUSTER,
                        1,
                        new DescribeClusterRequestData().setEndpointType((byte) 2)),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.UNREGISTER_CONTROLLER,
                        0,
                        new UnregisterControllerRequestData().setControllerId(99)));
    }

    /** The type of a resource is 2 for a topic, 4 for a broker, 8 for its loggers and 32 for a group. */
    private static List<Row> ofTopicsAndConfigs() {
        return List.of(
                Row.of(ApiKeys.CREATE_TOPICS, 5, createTopics())
                        .needs(
                                TOPIC_AUTHORIZATION_FAILED,
                                Right.topic(AclOperation.CREATE),
                                Right.cluster(AclOperation.CREATE)),
                Row.of(ApiKeys.DELETE_TOPICS, 5, deleteTopics())
                        .needs(
                                TOPIC_AUTHORIZATION_FAILED,
                                Right.topic(AclOperation.DESCRIBE),
                                Right.cluster(AclOperation.DELETE)),
                Row.of(ApiKeys.CREATE_PARTITIONS, 3, createPartitions())
                        .needs(TOPIC_AUTHORIZATION_FAILED, Right.topic(AclOperation.ALTER)),
                Row.of(ApiKeys.DELETE_RECORDS, 2, deleteRecords())
                        .needs(TOPIC_AUTHORIZATION_FAILED, Right.topic(AclOperation.DELETE)),
                Row.of(ApiKeys.DESCRIBE_CONFIGS, 4, describeConfigs(2, TOPIC))
                        .needs(TOPIC_AUTHORIZATION_FAILED, Right.topic(AclOperation.DESCRIBE_CONFIGS)),
                Row.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(2, TOPIC))
                        .needs(TOPIC_AUTHORIZATION_FAILED, Right.topic(AclOperation.ALTER_CONFIGS)),
                Row.of(ApiKeys.DESCRIBE_CONFIGS, 4, describeConfigs(32, GROUP))
                        .needs(GROUP_AUTHORIZATION_FAILED, Right.group(AclOperation.DESCRIBE_CONFIGS)),
                Row.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(32, GROUP))
                        .needs(GROUP_AUTHORIZATION_FAILED, Right.group(AclOperation.ALTER_CONFIGS)),
                Row.of(ApiKeys.DESCRIBE_CONFIGS, 4, describeConfigs(4, ""))
                        .needs(CLUSTER_AUTHORIZATION_FAILED, Right.cluster(AclOperation.DESCRIBE_CONFIGS)),
                Row.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(4, ""))
                        .needs(CLUSTER_AUTHORIZATION_FAILED, Right.cluster(AclOperation.ALTER_CONFIGS)));
    }

    private static List<Row> ofCluster() {
        return List.of(
                needs(
                        AclOperation.DESCRIBE_CONFIGS,
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        1,
                        new DescribeClientQuotasRequestData()),
                needs(AclOperation.ALTER_CONFIGS, ApiKeys.ALTER_CLIENT_QUOTAS, 1, alterQuotas()),
                needs(
                        AclOperation.DESCRIBE_CONFIGS,
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        1,
                        new ListConfigResourcesRequestData()),
                needs(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_ACLS, 3, describeAcls()),
                needs(AclOperation.ALTER, ApiKeys.CREATE_ACLS, 3, createAcls()),
                needs(AclOperation.ALTER, ApiKeys.DELETE_ACLS, 3, deleteAcls()),
                needs(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, describeUsers()),
                needs(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_LOG_DIRS, 4, new DescribeLogDirsRequestData()),
                needs(AclOperation.DESCRIBE, ApiKeys.DESCRIBE_QUORUM, 1, describeQuorum()),
                needs(
                        AclOperation.DESCRIBE,
                        ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                        0,
                        new ListPartitionReassignmentsRequestData()),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                        0,
                        new AlterPartitionReassignmentsRequestData()),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.ELECT_LEADERS,
                        2,
                        new ElectLeadersRequestData().setTopicPartitions(null)),
                needs(AclOperation.ALTER, ApiKeys.UPDATE_FEATURES, 1, new UpdateFeaturesRequestData()),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.UNREGISTER_BROKER,
                        0,
                        new UnregisterBrokerRequestData().setBrokerId(99)),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.UNREGISTER_CONTROLLER,
                        0,
                        new UnregisterControllerRequestData().setControllerId(99)),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.ADD_RAFT_VOTER,
                        0,
                        new AddRaftVoterRequestData().setTimeoutMs(TIMEOUT_MS).setClusterId("other")),
                needs(
                        AclOperation.ALTER,
                        ApiKeys.REMOVE_RAFT_VOTER,
                        0,
                        new RemoveRaftVoterRequestData().setClusterId("other")),
                needs(AclOperation.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alterConfigs(8, "1")));
    }

    private static Row needs(AclOperation operation, ApiKeys api, int version, ApiMessage request) {
        return Row.of(api, version, request).needs(CLUSTER_AUTHORIZATION_FAILED, Right.cluster(operation));
    }

    private static ApiMessage createTopics() {
        CreateTopicsRequestData.CreatableTopic topic = new CreateTopicsRequestData.CreatableTopic()
                .setName(TOPIC)
                .setNumPartitions(1)
                .setReplicationFactor((short) 1);
        return new CreateTopicsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setValidateOnly(true)
                .setTopics(new CreateTopicsRequestData.CreatableTopicCollection(
                        List.of(topic).iterator()));
    }

    private static ApiMessage deleteTopics() {
        return new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS).setTopicNames(List.of(TOPIC));
    }

    private static ApiMessage createPartitions() {
        CreatePartitionsRequestData.CreatePartitionsTopic topic =
                new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName(TOPIC)
                        .setCount(2)
                        .setAssignments(null);
        return new CreatePartitionsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(new CreatePartitionsRequestData.CreatePartitionsTopicCollection(
                        List.of(topic).iterator()));
    }

    private static ApiMessage deleteRecords() {
        return new DeleteRecordsRequestData()
                .setTimeoutMs(TIMEOUT_MS)
                .setTopics(List.of(new DeleteRecordsRequestData.DeleteRecordsTopic()
                        .setName(TOPIC)
                        .setPartitions(List.of(new DeleteRecordsRequestData.DeleteRecordsPartition()))));
    }

    private static ApiMessage describeConfigs(int type, String name) {
        return new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType((byte) type)
                        .setResourceName(name)
                        .setConfigurationKeys(null)));
    }

    private static ApiMessage alterConfigs(int type, String name) {
        IncrementalAlterConfigsRequestData.AlterConfigsResource resource =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType((byte) type)
                        .setResourceName(name);
        return new IncrementalAlterConfigsRequestData()
                .setValidateOnly(true)
                .setResources(new IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection(
                        List.of(resource).iterator()));
    }

    private static ApiMessage alterQuotas() {
        return new AlterClientQuotasRequestData()
                .setValidateOnly(true)
                .setEntries(List.of(new AlterClientQuotasRequestData.EntryData()
                        .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                .setEntityType("user")
                                .setEntityName("nobody")))));
    }

    private static ApiMessage describeUsers() {
        return new DescribeUserScramCredentialsRequestData()
                .setUsers(List.of(new DescribeUserScramCredentialsRequestData.UserName().setName("nobody")));
    }

    private static ApiMessage describeAcls() {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter((byte) 2)
                .setResourceNameFilter(TOPIC)
                .setPatternTypeFilter((byte) 3)
                .setOperation((byte) 1)
                .setPermissionType((byte) 1);
    }

    /** An ACL that is refused, since its principal lacks a type. */
    private static ApiMessage createAcls() {
        return new CreateAclsRequestData()
                .setCreations(List.of(new CreateAclsRequestData.AclCreation()
                        .setResourceType((byte) 2)
                        .setResourceName(TOPIC)
                        .setResourcePatternType((byte) 3)
                        .setPrincipal("nobody")
                        .setHost("*")
                        .setOperation((byte) 3)
                        .setPermissionType((byte) 3)));
    }

    private static ApiMessage deleteAcls() {
        return new DeleteAclsRequestData()
                .setFilters(List.of(new DeleteAclsRequestData.DeleteAclsFilter()
                        .setResourceTypeFilter((byte) 2)
                        .setResourceNameFilter(TOPIC)
                        .setPatternTypeFilter((byte) 3)
                        .setOperation((byte) 1)
                        .setPermissionType((byte) 1)));
    }

    private static ApiMessage describeQuorum() {
        return new DescribeQuorumRequestData()
                .setTopics(List.of(new DescribeQuorumRequestData.TopicData()
                        .setTopicName("__cluster_metadata")
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData()))));
    }
}
