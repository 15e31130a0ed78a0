package io.ottla.broker.cli.balance;

import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Move;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The cluster at one time.
 *
 * @param absent the brokers that have replicas and are not running
 * @param moving the reassignments in progress
 */
record Snapshot(
        Layout layout, Map<TopicPartition, MetadataResponsePartition> states, Set<Integer> absent, List<Move> moving) {
    static Snapshot of(ClusterAdmin cluster) throws IOException {
        Map<TopicPartition, MetadataResponsePartition> states = cluster.partitions();
        List<Layout.Broker> brokers = new ArrayList<>();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (var broker : cluster.running().values()) {
            ClusterAdmin.Disks disks = cluster.disks(broker.nodeId());
            disks.sizes().forEach((name, bytes) -> sizes.merge(name, bytes, Math::max));
            brokers.add(new Layout.Broker(broker.nodeId(), Optional.ofNullable(broker.rack()), disks.roomBytes()));
        }
        List<Layout.Partition> partitions = new ArrayList<>();
        Set<Integer> absent = new TreeSet<>();
        states.forEach((name, state) -> {
            partitions.add(new Layout.Partition(name, state.replicaNodes(), sizes.getOrDefault(name, 0L)));
            absent.addAll(state.replicaNodes());
        });
        absent.removeAll(cluster.running().keySet());
        absent.forEach(id -> brokers.add(new Layout.Broker(id, Optional.empty(), Layout.Broker.CLOSED)));
        return new Snapshot(
                new Layout(brokers, partitions), states, absent, cluster.moving(name -> sizes.getOrDefault(name, 0L)));
    }

    Set<String> topics() {
        return states.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Tells if the preferred replica could lead, while another one does. */
    static boolean awaitsElection(MetadataResponsePartition state) {
        int preferred = state.replicaNodes().getFirst();
        return state.leaderId() != preferred && state.isrNodes().contains(preferred);
    }
}
