package io.ottla.broker.testing.steer;

import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.TopicControl;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CleanupPolicy;
import io.ottla.storage.log.LogConfig;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterPartitionReassignmentsRequest;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.ElectLeadersRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The calls about one topic. */
record SteeredTopic(Brokers brokers, String name) implements TopicControl {
    private static final int CONTROLLER_TIMEOUT_MS = 5_000;
    private static final byte TOPIC_RESOURCE = 2;

    @Override
    public List<StoredRecord> records() {
        Patience patience = afterMarkers("the records");
        return partitions().stream()
                .flatMap(partition ->
                        patience.get(() -> CommittedRecords.read(brokers, partition, 0, Integer.MAX_VALUE)).stream())
                .toList();
    }

    @Override
    public void compact() {
        List<TopicPartition> partitions = partitions();
        Patience patience = afterMarkers("the compaction");
        if (!patience.get(this::policy).compacts()) {
            throw new WrongArgumentException("topic", name + " is not compacted; set its cleanup.policy to compact");
        }
        new Replicas(brokers, patience).compact(partitions, ForcedCompaction.KEEPING_TOMBSTONES);
    }

    @Override
    public void expire() {
        List<TopicPartition> partitions = partitions();
        Patience patience = afterMarkers("the expiry");
        if (patience.get(this::policy) == CleanupPolicy.COMPACT) {
            new Replicas(brokers, patience).compact(partitions, ForcedCompaction.DROPPING_TOMBSTONES);
        } else {
            new Replicas(brokers, patience).deleteRecords(partitions);
        }
    }

    private Patience afterMarkers(String goal) {
        Patience patience = new Patience(goal + " of topic " + name);
        new Transactions(brokers, patience).awaitMarkers();
        return patience;
    }

    private CleanupPolicy policy() throws NotYetException {
        var topic = new DescribeConfigsRequest.DescribeConfigsResource()
                .resourceType(TOPIC_RESOURCE)
                .resourceName(name)
                .configurationKeys(List.of("cleanup.policy"));
        DescribeConfigsResponse response = brokers.ask(
                brokers.bestInformed().id(),
                new DescribeConfigsRequest().resources(List.of(topic)),
                DescribeConfigsResponse.class);
        String policy = response.results().getFirst().configs().getFirst().value();
        return LogConfig.of(Map.of("cleanup.policy", policy)).cleanup();
    }

    @Override
    public int leader(int partition) {
        TopicPartition known = partition(partition);
        return new Patience("a leader of " + known).get(() -> brokers.led(known).leader());
    }

    @Override
    public void moveLeader(int partition, int broker) {
        if (brokers.image().nodes().broker(broker) == null) {
            throw new WrongArgumentException("broker", "the cluster has no broker " + broker);
        }
        int leader = leader(partition);
        ReplicaList present =
                brokers.image().topics().partition(name, partition).replicas();
        List<Integer> wanted = new ArrayList<>(
                present.without(present.contains(broker) ? broker : leader).toList());
        wanted.addFirst(broker);

        Patience patience = new Patience("broker " + broker + " to lead " + partition(partition));
        patience.until(() -> brokers.checkReachable(broker));
        patience.until(() -> brokers.tellController(reassignment(partition, wanted)));
        patience.until(() -> {
            brokers.tellController(election(partition), ErrorCode.ELECTION_NOT_NEEDED);
            for (TestedNode node : brokers.nodes()) {
                PartitionRegistration seen = node.image().topics().partition(name, partition);
                NotYetException.unless(
                        seen != null && seen.leader() == broker, "broker " + node.id() + " knows another leader");
            }
        });
    }

    private ApiMessage reassignment(int partition, List<Integer> replicas) {
        var moved = new AlterPartitionReassignmentsRequest.ReassignablePartition()
                .partitionIndex(partition)
                .replicas(replicas);
        var topic = new AlterPartitionReassignmentsRequest.ReassignableTopic()
                .name(name)
                .partitions(List.of(moved));
        return new AlterPartitionReassignmentsRequest()
                .timeoutMs(CONTROLLER_TIMEOUT_MS)
                .topics(List.of(topic));
    }

    private ApiMessage election(int partition) {
        var topic = new ElectLeadersRequest.TopicPartitions().topic(name).partitions(List.of(partition));
        return new ElectLeadersRequest().timeoutMs(CONTROLLER_TIMEOUT_MS).topicPartitions(List.of(topic));
    }

    private List<TopicPartition> partitions() {
        List<TopicPartition> partitions = brokers.partitionsOf(name);
        if (partitions.isEmpty()) {
            throw new WrongArgumentException("topic", "there is no topic " + name);
        }
        return partitions;
    }

    private TopicPartition partition(int index) {
        List<TopicPartition> all = partitions();
        if (index < 0 || index >= all.size()) {
            throw new WrongArgumentException("partition", name + " has only the partitions 0 to " + (all.size() - 1));
        }
        return all.get(index);
    }
}
