package io.ottla.broker.observe.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Asks the brokers for facts that the regular {@link Census} does not collect, such as the settings of a topic. Has no
 * state.
 */
final class Inquiries {
    private static final byte TOPIC = 2;
    private static final byte GROUP = 32;
    private static final byte DEFAULT = 5;
    private static final String METADATA_TOPIC = "__cluster_metadata";

    /** Maps the protocol's number for the source of a value to the name that the console shows. */
    private static final Map<Byte, String> SOURCES = Map.of(
            (byte) 1,
            "topic",
            (byte) 2,
            "broker",
            (byte) 3,
            "all brokers",
            (byte) 4,
            "broker's file",
            (byte) 8,
            "group");

    private Inquiries() {}

    /** The settings of a topic that differ from the default, with their sources. Secret values are left out. */
    static JsonObject settings(ClusterClient client, String topic) throws IOException, Refusal {
        return settings(client, TOPIC, topic);
    }

    private static JsonObject settings(ClusterClient client, byte type, String name) throws IOException, Refusal {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .includeSynonyms(true)
                .resources(List.of(new DescribeConfigsRequest.DescribeConfigsResource()
                        .resourceType(type)
                        .resourceName(name)
                        .configurationKeys(null)));
        DescribeConfigsResponse.DescribeConfigsResult answer = client.ask(
                        client.home().brokerId(), ApiKey.DESCRIBE_CONFIGS, request, DescribeConfigsResponse::read)
                .results()
                .getFirst();
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            throw Refusal.of(404, (type == TOPIC ? "topic " : "group ") + name, answer.errorCode());
        }
        List<DescribeConfigsResponse.DescribeConfigsResourceResult> changed = answer.configs().stream()
                .filter(config -> config.configSource() != DEFAULT && !hasDefaultValue(config))
                .toList();
        return new JsonObject()
                .put(
                        "settings",
                        changed,
                        config -> new JsonObject()
                                .put("name", config.name())
                                .put("value", config.isSensitive() ? null : config.value())
                                .put("secret", config.isSensitive())
                                .put("source", SOURCES.getOrDefault(config.configSource(), "elsewhere")));
    }

    /** The settings of a group that differ from the default. */
    static JsonObject groupSettings(ClusterClient client, String group) throws IOException, Refusal {
        return settings(client, GROUP, group);
    }

    /** True if the default was set again, as new clusters do for {@code min.insync.replicas}. */
    private static boolean hasDefaultValue(DescribeConfigsResponse.DescribeConfigsResourceResult config) {
        // The values of secrets are not told.
        return !config.isSensitive()
                && config.synonyms().stream()
                        .anyMatch(synonym ->
                                synonym.source() == DEFAULT && Objects.equals(synonym.value(), config.value()));
    }

    private record Move(String topic, ListPartitionReassignmentsResponse.OngoingPartitionReassignment partition) {}

    /**
     * Checks that the user may see a group.
     *
     * @throws Refusal with Kafka's reason if not
     */
    static void checkGroup(ClusterClient client, String group) throws IOException, Refusal {
        DescribeGroupsResponse answer = client.ask(
                client.home().brokerId(),
                ApiKey.DESCRIBE_GROUPS,
                new DescribeGroupsRequest().groups(List.of(group)),
                DescribeGroupsResponse::read);
        short errorCode = answer.groups().getFirst().errorCode();
        if (Refusal.isForbidden(errorCode)) {
            throw Refusal.of(403, "group " + group, errorCode);
        }
    }

    /**
     * Adds the controllers, and the replicas that are moving, to the page about the cluster. Only the active controller
     * knows them. Without one, the page says so, and has the other facts nevertheless. Writes null for what the user
     * may not know.
     */
    static JsonObject addTo(JsonObject page, ClusterClient client) {
        try {
            ListPartitionReassignmentsResponse moving = client.ask(
                    client.home().brokerId(),
                    ApiKey.LIST_PARTITION_REASSIGNMENTS,
                    new ListPartitionReassignmentsRequest().topics(null),
                    ListPartitionReassignmentsResponse::read);
            DescribeQuorumResponse quorum = client.ask(
                    client.home().brokerId(), ApiKey.DESCRIBE_QUORUM, quorumRequest(), DescribeQuorumResponse::read);
            return addControllers(addMoves(page, moving), quorum).putNull("controllerProblem");
        } catch (IOException e) {
            return page.putNull("moves")
                    .putNull("activeController")
                    .putNull("controllers")
                    .put("controllerProblem", "No active controller answers: " + e.getMessage());
        }
    }

    private static DescribeQuorumRequest quorumRequest() {
        return new DescribeQuorumRequest()
                .topics(List.of(new DescribeQuorumRequest.TopicData()
                        .topicName(METADATA_TOPIC)
                        .partitions(List.of(new DescribeQuorumRequest.PartitionData().partitionIndex(0)))));
    }

    private static JsonObject addMoves(JsonObject page, ListPartitionReassignmentsResponse moving) {
        if (moving.errorCode() != ErrorCode.NONE.code()) {
            return page.putNull("moves");
        }
        List<Move> moves = new ArrayList<>();
        moving.topics()
                .forEach(topic ->
                        topic.partitions().forEach(partition -> moves.add(new Move(topic.name(), partition))));
        return page.put(
                "moves",
                moves,
                move -> new JsonObject()
                        .put("topic", move.topic())
                        .put("partition", move.partition().partitionIndex())
                        .putNumbers("adding", move.partition().addingReplicas())
                        .putNumbers("removing", move.partition().removingReplicas()));
    }

    /**
     * Adds the controllers. Each has the time since it last asked the active one for records; null if it never did.
     */
    static JsonObject addControllers(JsonObject page, DescribeQuorumResponse answer) {
        if (Refusal.isForbidden(answer.errorCode())) {
            return page.putNull("activeController").putNull("controllers");
        }
        if (answer.topics().isEmpty()) {
            return page;
        }
        DescribeQuorumResponse.PartitionData log =
                answer.topics().getFirst().partitions().getFirst();
        // The active controller gives the present time as its own.
        long nowMs = log.currentVoters().stream()
                .mapToLong(DescribeQuorumResponse.ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(0);
        return page.put("activeController", log.leaderId()).put("controllers", log.currentVoters(), voter -> {
            JsonObject json = new JsonObject()
                    .put("id", voter.replicaId())
                    .put("behind", Math.max(0, log.highWatermark() - voter.logEndOffset()));
            return voter.lastFetchTimestamp() < 0
                    ? json.putNull("silentMs")
                    : json.put("silentMs", nowMs - voter.lastFetchTimestamp());
        });
    }
}
