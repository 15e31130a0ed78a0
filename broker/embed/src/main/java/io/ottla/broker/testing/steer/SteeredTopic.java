package io.ottla.broker.testing.steer;

import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.TopicControl;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CleanupPolicy;
import io.ottla.storage.log.LogConfig;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/** The calls about one topic. */
record SteeredTopic(Brokers brokers, String name) implements TopicControl {
    private static final int CONTROLLER_TIMEOUT_MS = 5_000;

    @Override
    public List<StoredRecord> records() {
        return records(Long.MAX_VALUE);
    }

    List<StoredRecord> records(long jsonBytesMax) {
        Patience patience = afterMarkers("the records");
        List<StoredRecord> all = new ArrayList<>();
        long bytes = 0;
        for (TopicPartition partition : partitions()) {
            long left = jsonBytesMax - bytes;
            List<StoredRecord> some = patience.get(() -> CommittedRecords.read(brokers, partition, 0, left));
            bytes += some.stream().mapToLong(CommittedRecords::jsonBytesOf).sum();
            if (bytes > jsonBytesMax) {
                throw new IllegalStateException("the records of " + name + " take more than " + jsonBytesMax
                        + " bytes as JSON; read them with a consumer, or give the brokers more heap");
            }
            all.addAll(some);
        }
        return List.copyOf(all);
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
        var topic = List.of(ConfigResource.topic(name));
        var replies = brokers.ask(calls -> Configs.describe(calls, topic, List.of("cleanup.policy")));
        return LogConfig.of(replies.getFirst().value().values()).cleanup();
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

        List<TopicPartition> moved = List.of(partition(partition));
        Patience patience = new Patience("broker " + broker + " to lead " + partition(partition));
        patience.until(() -> brokers.checkReachable(broker));
        patience.until(() -> brokers.tellController(
                Reassignments.request(moved, any -> wanted).timeoutMs(CONTROLLER_TIMEOUT_MS)));
        patience.until(() -> {
            brokers.tellController(
                    Reassignments.election(moved).timeoutMs(CONTROLLER_TIMEOUT_MS), ErrorCode.ELECTION_NOT_NEEDED);
            for (TestedNode node : brokers.nodes()) {
                PartitionRegistration seen = node.image().topics().partition(name, partition);
                NotYetException.unless(
                        seen != null && seen.leader() == broker, "broker " + node.id() + " knows another leader");
            }
        });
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
