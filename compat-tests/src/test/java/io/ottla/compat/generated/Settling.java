package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Waits until a cluster has done what it does after a response. For example, a broker learns of a new topic a moment after
 * the controller has confirmed it.
 */
final class Settling {
    /** The principal of the ACLs by which {@link #awaitMetadata} marks the metadata log. */
    static final String MARKER_PRINCIPAL = "User:marker-r0r";

    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();
    private static final Set<ApiKeys> MAY_CREATE_TOPICS = Set.of(ApiKeys.METADATA, ApiKeys.STREAMS_GROUP_HEARTBEAT);
    private static final Set<ApiKeys> MAY_END_TRANSACTIONS = Set.of(ApiKeys.END_TXN, ApiKeys.INIT_PRODUCER_ID);

    private final Cluster cluster;
    private long markers;

    Settling(Cluster cluster) {
        this.cluster = cluster;
    }

    void after(Step step, JsonNode response, Symbols symbols) {
        if (MAY_END_TRANSACTIONS.contains(step.api())) {
            Step unfinished = Step.of(
                    "{ListTransactions: {stateFilters: ['PrepareCommit', 'PrepareAbort', 'PrepareEpochFence']}}");
            until(
                    "the markers",
                    () -> cluster.call(unfinished).get("transaction_states").isEmpty());
        } else if (step.api() == ApiKeys.SHARE_GROUP_HEARTBEAT
                && response.path("member_epoch").asInt() > 0) {
            awaitShareStates(symbols.text(step.body().path("groupId").asText()));
        } else if (mayChangeMetadata(step, response)) {
            awaitMetadata(step.sender() == Sender.OTHER_BROKER ? Sender.OTHER_BROKER : Sender.ADMIN);
            if (step.api() == ApiKeys.ALTER_PARTITION_REASSIGNMENTS) {
                Step moving = Step.of("{ListPartitionReassignments: {topics: null}}");
                until(
                        "the reassignments",
                        () -> cluster.call(moving).get("topics").isEmpty());
                awaitMetadata(Sender.ADMIN);
            }
            if (step.api() == ApiKeys.CREATE_TOPICS || MAY_CREATE_TOPICS.contains(step.api())) {
                for (JsonNode topic :
                        cluster.call(Step.of("{Metadata: {topics: null}}")).get("topics")) {
                    symbols.keepTopicId(
                            topic.get("name").asText(), topic.get("topic_id").asText());
                }
            }
        }
    }

    /** Waits until a share group has a state for each partition to which a member subscribes. */
    private void awaitShareStates(String groupId) {
        Set<JsonNode> subscribed = cluster
                .call(Step.of("{ShareGroupDescribe: {groupIds: [%s]}}", groupId))
                .findValues("subscribed_topic_names")
                .stream()
                .flatMap(JsonNode::valueStream)
                .collect(Collectors.toSet());
        Step offsets = Step.of("{DescribeShareGroupOffsets: {groups: [{groupId: %s, topics: null}]}}", groupId);
        long partitions = partitionCount(cluster.call(Step.of("{Metadata: {topics: null}}")), "name", subscribed);
        until("the share states", () -> partitionCount(cluster.call(offsets), "topic_name", subscribed) == partitions);
    }

    private static long partitionCount(JsonNode response, String nameField, Set<JsonNode> names) {
        return response.findPath("topics")
                .valueStream()
                .filter(topic -> names.contains(topic.get(nameField)))
                .mapToLong(topic -> topic.get("partitions").size())
                .sum();
    }

    private static boolean mayChangeMetadata(Step step, JsonNode response) {
        if (MAY_CREATE_TOPICS.contains(step.api())) {
            return true;
        }
        List<JsonNode> errors = response.findValues("error_code");
        // Kafka's controller resigns after an internal exception, and is back a moment later.
        if (step.api().forwardable && errors.stream().anyMatch(error -> error.asInt() == -1)) {
            return true;
        }
        return step.api().forwardable
                && !step.api().name.matches("Describe.*|List.*")
                && !step.body().path("validateOnly").asBoolean()
                && errors.stream().anyMatch(error -> error.asInt() == 0);
    }

    /**
     * Waits until each node has applied all changes of the metadata so far. It creates an ACL, and waits until each node
     * describes that ACL, since Kafka applies the ACLs last.
     *
     * @param sender the broker that forwards the ACL, behind the requests that this broker has yet to forward
     */
    void awaitMetadata(Sender sender) {
        String name = "marker-r0r-" + markers++;
        cluster.call(Step.of(
                        "{CreateAcls: {creations: [{resourceType: 5, resourceName: %s, principal: %s, host: '*',"
                                + " operation: 8, permissionType: 3}]}}",
                        name, MARKER_PRINCIPAL)
                .by(sender));
        Step describe = Step.of(
                "{DescribeAcls: {resourceTypeFilter: 5, resourceNameFilter: %s, principalFilter: null, hostFilter: null,"
                        + " operation: 1, permissionType: 1}}",
                name);
        for (Sender node : List.of(Sender.ADMIN, Sender.OTHER_BROKER, Sender.CONTROLLER)) {
            until(
                    "the metadata",
                    () -> !cluster.call(describe.by(node)).get("resources").isEmpty());
        }
    }

    /** Unlike {@code Await}, this asks each millisecond, since a run waits thousands of times. */
    void until(String what, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + WITHIN.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new AssertionError(cluster + " did not finish " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
