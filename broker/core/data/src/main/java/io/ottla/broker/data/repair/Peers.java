package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The other replicas of a partition, by the newest metadata that this broker has. */
record Peers(ClusterView view, PartitionRegistration known) {
    /** Empty if the partition no longer has a replica on this broker. */
    static Optional<Peers> of(ClusterViews views, Partition partition) {
        ClusterView view = views.current();
        PartitionRegistration known = view.image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
        return view.hosts(known) ? Optional.of(new Peers(view, known)) : Optional.empty();
    }

    /** The replicas whose brokers run, in the order in which a repair asks them: the leader, then those in sync. */
    static List<Integer> sourcesOf(ClusterViews views, Partition partition) {
        return of(views, partition).stream()
                .flatMap(peers -> peers.running().stream()
                        .sorted(Comparator.comparing((Integer id) -> id != peers.known.leader())
                                .thenComparing(id -> !peers.known.isr().contains(id))))
                .toList();
    }

    /** The replicas whose brokers run, in ascending order. */
    List<Integer> running() {
        return known.replicas()
                .without(view.nodeId())
                .filter(view.image().nodes()::isActive)
                .sorted()
                .toList();
    }

    /** The replicas that answer a fetch of their leader whenever they run. One on Kafka does not. */
    List<Integer> answering() {
        NodesImage nodes = view.image().nodes();
        return known.replicas()
                .without(view.nodeId())
                .filter(id -> nodes.broker(id) != null && nodes.broker(id).heals())
                .toList();
    }

    /** The replicas whose brokers are down. */
    List<Integer> absent() {
        return known.replicas()
                .without(view.nodeId())
                .filter(id -> !view.image().nodes().isActive(id))
                .toList();
    }
}
