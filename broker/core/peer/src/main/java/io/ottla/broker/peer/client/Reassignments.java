package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.ottla.wire.message.ElectLeadersRequest;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The requests that move replicas and leaders. The active controller answers them. */
public final class Reassignments {
    private Reassignments() {}

    /** The reassignments in progress. */
    public static Reply<Map<TopicPartition, OngoingPartitionReassignment>> ongoing(BrokerCalls brokers, int timeoutMs)
            throws IOException {
        var request =
                new ListPartitionReassignmentsRequest().timeoutMs(timeoutMs).topics(null);
        var answer = brokers.ask(BrokerCalls.ANY, request, ListPartitionReassignmentsResponse.class);
        Map<TopicPartition, OngoingPartitionReassignment> all = new TreeMap<>();
        for (var topic : answer.topics()) {
            topic.partitions().forEach(each -> all.put(new TopicPartition(topic.name(), each.partitionIndex()), each));
        }
        return Reply.of(all, answer.errorCode(), answer.errorMessage());
    }

    /** @param replicas gives the new replicas of a partition, or null to cancel its reassignment */
    public static AlterPartitionReassignmentsRequest request(
            Collection<TopicPartition> names, Function<TopicPartition, List<Integer>> replicas) {
        Function<TopicPartition, ReassignablePartition> moved = name ->
                new ReassignablePartition().partitionIndex(name.partition()).replicas(replicas.apply(name));
        var topics = Parts.byTopic(
                names,
                moved,
                (topic, own) -> new ReassignableTopic().name(topic).partitions(own));
        return new AlterPartitionReassignmentsRequest().topics(topics);
    }

    /** The request that lets the preferred replicas lead. */
    public static ElectLeadersRequest election(Collection<TopicPartition> names) {
        var topics = Parts.byTopic(
                names,
                TopicPartition::partition,
                (topic, own) ->
                        new ElectLeadersRequest.TopicPartitions().topic(topic).partitions(own));
        return new ElectLeadersRequest().topicPartitions(topics);
    }
}
