package io.ottla.broker.control.balance;

import io.ottla.broker.peer.client.LeaderLoad;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The cluster at one time.
 *
 * @param absent the brokers that are not running
 * @param moving the reassignments in progress
 */
public record Snapshot(
        Layout layout, Map<TopicPartition, MetadataResponsePartition> states, Set<Integer> absent, List<Move> moving) {
    public static Snapshot of(ClusterAdmin cluster) throws IOException {
        // Asked first: a move that ends in between must not go unseen, with its surplus replicas in the states.
        List<Move> moving = cluster.moving();
        Map<TopicPartition, MetadataResponsePartition> states = cluster.partitions();
        List<Layout.Broker> brokers = new ArrayList<>();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (var broker : cluster.running().values()) {
            ClusterAdmin.Disks disks = cluster.disks(broker.nodeId());
            disks.sizes().forEach((name, bytes) -> sizes.merge(name, bytes, Math::max));
            int surplus = disks.load().map(LeaderLoad::surplus).orElse(0);
            brokers.add(
                    new Layout.Broker(broker.nodeId(), Optional.ofNullable(broker.rack()), disks.roomBytes(), surplus));
        }
        List<Layout.Partition> partitions = new ArrayList<>();
        Map<Integer, Optional<String>> racks = cluster.racks();
        Set<Integer> absent = new TreeSet<>(racks.keySet());
        states.forEach((name, state) -> {
            partitions.add(new Layout.Partition(name, state.replicaNodes(), sizes.getOrDefault(name, 0L)));
            absent.addAll(state.replicaNodes());
        });
        absent.removeAll(cluster.running().keySet());
        absent.forEach(id ->
                brokers.add(new Layout.Broker(id, racks.getOrDefault(id, Optional.empty()), Layout.Broker.CLOSED)));
        return new Snapshot(
                new Layout(brokers, partitions),
                states,
                absent,
                moving.stream()
                        .map(move -> new Move(
                                move.partition(), move.from(), move.to(), sizes.getOrDefault(move.partition(), 0L)))
                        .toList());
    }

    public Snapshot withTraffic(Map<TopicPartition, Long> bytesPerSecond) {
        return new Snapshot(layout.withTraffic(bytesPerSecond), states, absent, moving);
    }

    public Set<String> topics() {
        return states.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The running brokers that take no replicas. */
    public List<Integer> cordoned() {
        return layout.brokers().stream()
                .filter(broker -> broker.roomBytes() == Layout.Broker.CLOSED && !absent.contains(broker.id()))
                .map(Layout.Broker::id)
                .toList();
    }

    /** Returns the moves, and one for each other partition that {@link #awaitsElection}. */
    public List<Move> withElections(List<Move> planned) {
        Map<TopicPartition, Move> moves = new TreeMap<>();
        planned.forEach(move -> moves.put(move.partition(), move));
        for (Layout.Partition each : layout.partitions()) {
            if (awaitsElection(states.get(each.name()))) {
                moves.putIfAbsent(each.name(), new Move(each.name(), each.replicas(), each.replicas(), each.bytes()));
            }
        }
        return List.copyOf(moves.values());
    }

    /** Tells if the preferred replica could lead, while another one does. */
    public static boolean awaitsElection(MetadataResponsePartition state) {
        int preferred = state.replicaNodes().getFirst();
        return state.leaderId() != preferred && state.isrNodes().contains(preferred);
    }
}
