package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;

/** Prepares a new cluster, and removes what a sequence has left in it, so that each sequence finds the same cluster. */
final class Housekeeping {
    /** The controller sets this default of all brokers, and does not let a client delete it. */
    private static final String MIN_ISR = "min.insync.replicas";

    private static final Set<ApiKeys> ALTER_CONFIGS = Set.of(ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS);

    private final Cluster cluster;
    private final Settling settling;
    private JsonNode initialMinIsr = Json.of("1");

    Housekeeping(Cluster cluster, Settling settling) {
        this.cluster = cluster;
        this.settling = settling;
    }

    /** Puts the coordinators on broker 2, and waits until they serve. */
    void prepare() {
        settling.until(
                "its brokers' start",
                () -> cluster.call(Step.of("{DescribeCluster: {}}"))
                                .get("brokers")
                                .size()
                        == cluster.layout().brokerIds.size());
        for (String topic : List.of("__consumer_offsets", "__transaction_state", "__share_group_state")) {
            cluster.call(Step.of(
                    "{CreateTopics: {topics: [{name: %s, numPartitions: -1, replicationFactor: -1,"
                            + " assignments: [{brokerIds: [2]}], configs: [{name: 'cleanup.policy', value: %s}]}]}}",
                    topic, topic.contains("share") ? "delete" : "compact"));
        }
        settling.awaitMetadata(Sender.ADMIN);
        for (Step step : List.of(
                Step.of("{OffsetFetch: {groups: [{groupId: 'first-r0r'}]}}"),
                Step.of("{InitProducerId: {transactionalId: 'first-r0r', transactionTimeoutMs: 60000}}"),
                Step.of("{InitProducerId: {transactionalId: null}, by: 'other_broker'}"))) {
            settling.until(
                    "loading its coordinators",
                    () -> cluster.call(step).findValues("error_code").stream().allMatch(error -> error.asInt() == 0));
        }
        settings(ConfigResource.Type.BROKER, "")
                .filter(config -> config.get("name").asText().equals(MIN_ISR))
                .forEach(config -> initialMinIsr = config.get("value"));
        cleanUpAfter(List.of());
    }

    void cleanUpAfter(List<Step> steps) {
        Set<ApiKeys> apis = Set.copyOf(steps.stream().map(Step::api).toList());
        cluster.disconnect();
        deleteTopics();
        if (apis.stream().anyMatch(ALTER_CONFIGS::contains)) {
            deleteSettings();
        }
        if (apis.contains(ApiKeys.ALTER_CLIENT_QUOTAS)) {
            deleteQuotas();
        }
        if (apis.contains(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS)) {
            deletePasswords();
        }
        if (apis.contains(ApiKeys.CREATE_DELEGATION_TOKEN)) {
            deleteTokens();
        }
        if (apis.contains(ApiKeys.OFFSET_COMMIT) || apis.contains(ApiKeys.TXN_OFFSET_COMMIT)) {
            cluster.call(Step.of("{DeleteGroups: {groupsNames: ['']}}"));
        }
        cluster.call(Step.of(
                "{DeleteAcls: {filters: [{resourceTypeFilter: 1, resourceNameFilter: null, patternTypeFilter: 1,"
                        + " principalFilter: null, hostFilter: null, operation: 1, permissionType: 1}]}}"));
        settling.awaitMetadata(Sender.ADMIN);
    }

    private void deleteTopics() {
        ArrayNode topics = Json.array();
        for (JsonNode topic :
                cluster.call(Step.of("{Metadata: {topics: null}}")).get("topics")) {
            if (!topic.get("is_internal").asBoolean()) {
                topics.addObject().putNull("name").set("topicId", topic.get("topic_id"));
            }
        }
        if (!topics.isEmpty()) {
            cluster.call(Step.of("{DeleteTopics: {topics: %s, timeoutMs: 60000}}", topics));
        }
    }

    private void deleteSettings() {
        deleteSettings(ConfigResource.Type.BROKER, "");
        cluster.layout().brokerIds.forEach(id -> deleteSettings(ConfigResource.Type.BROKER, id.toString()));
        for (JsonNode resource : cluster.call(Step.of("{ListConfigResources: {resourceTypes: [16]}}"))
                .get("config_resources")) {
            deleteSettings(
                    ConfigResource.Type.CLIENT_METRICS,
                    resource.get("resource_name").asText());
        }
    }

    /** The old API replaces all settings of a resource. */
    private void deleteSettings(ConfigResource.Type type, String name) {
        ArrayNode configs = Json.array();
        if (type == ConfigResource.Type.BROKER && name.isEmpty()) {
            configs.addObject().put("name", MIN_ISR).set("value", initialMinIsr);
        }
        cluster.call(Step.of(
                        "{AlterConfigs: {resources: [{resourceType: %s, resourceName: %s, configs: %s}]}}",
                        type.id(), name, configs)
                .by(Sender.CONTROLLER));
    }

    private Stream<JsonNode> settings(ConfigResource.Type type, String name) {
        Step describe = Step.of(
                "{DescribeConfigs: {resources: [{resourceType: %s, resourceName: %s, configurationKeys: null}]}}",
                type.id(), name);
        return cluster.call(describe).at("/results/0/configs").valueStream();
    }

    private void deleteQuotas() {
        for (JsonNode quota :
                cluster.call(Step.of("{DescribeClientQuotas: {}}")).get("entries")) {
            ArrayNode entity = Json.array();
            for (JsonNode part : quota.get("entity")) {
                entity.addObject()
                        .put("entityType", part.get("entity_type").asText())
                        .set("entityName", part.get("entity_name"));
            }
            ArrayNode removals = Json.array();
            quota.get("values")
                    .forEach(value -> removals.addObject().put("remove", true).set("key", value.get("key")));
            cluster.call(Step.of("{AlterClientQuotas: {entries: [{entity: %s, ops: %s}]}}", entity, removals));
        }
    }

    private void deletePasswords() {
        for (JsonNode user : cluster.call(Step.of("{DescribeUserScramCredentials: {users: null}}"))
                .get("results")) {
            for (JsonNode credential : user.get("credential_infos")) {
                cluster.call(Step.of(
                        "{AlterUserScramCredentials: {deletions: [{name: %s, mechanism: %s}]}}",
                        user.get("user"), credential.get("mechanism")));
            }
        }
    }

    /** Only a client with a login can see tokens. The user owns or has requested each token that a sequence has made. */
    private void deleteTokens() {
        Step describe = Step.of("{DescribeDelegationToken: {owners: null}, by: 'user'}");
        for (JsonNode token : cluster.call(describe).get("tokens")) {
            Symbols symbols = new Symbols(0, Map.of("hmac", token.get("hmac")));
            Step expire = Step.of("{ExpireDelegationToken: {hmac: '$hmac', expiryTimePeriodMs: -1}, by: 'user'}");
            cluster.send(expire, new RequestFrames(symbols)).await(Duration.ofMinutes(1));
        }
    }
}
