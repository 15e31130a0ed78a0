package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.config.HeartbeatSettings;
import io.ottla.broker.control.reach.ReachWatch;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.image.BrokerRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The watch for other brokers that this one cannot reach. A node that no other can join has none. */
final class ReachWiring implements BrokerPart {
    /** Longer than a short session, so that a broker that has frozen is fenced first. */
    private static final int PATIENCE_MS = 5_000;

    private final Node node;
    private final NetworkWiring network;
    private final MembershipWiring membership;
    private final ReplicationWiring replication;
    private final ClusterViews views;
    private final StallWiring stalls;
    private volatile Optional<ReachWatch> watch = Optional.empty();

    ReachWiring(
            Node node,
            NetworkWiring network,
            MembershipWiring membership,
            ReplicationWiring replication,
            ClusterViews views,
            StallWiring stalls) {
        this.node = node;
        this.network = network;
        this.membership = membership;
        this.replication = replication;
        this.views = views;
        this.stalls = stalls;
    }

    @Override
    public void afterJoin() {
        replication.others().ifPresent(this::start);
    }

    private void start(OtherBrokers others) {
        PeerCalls probes = network.connections(network.toBrokers());
        node.parts().add("The probes of other brokers", probes::close);
        int patienceMs = HeartbeatSettings.allowsShortSessions(node.settings())
                ? PATIENCE_MS
                : node.settings().controller().brokerSessionTimeoutMs();
        var started = new ReachWatch(
                () -> active(others), stalls::hungOthers, others::addressOf, replication.answers(), probes, patienceMs);
        node.metrics()
                .gauge(
                        MetricName.of("unreachable_brokers"),
                        () -> started.unreached().size());
        membership.owner().sendEvenIfFull(turn -> started.check(turn, membership.member()::reaches));
        views.findLossOfLargePacketsBy(started::losesLargePackets);
        views.findUnreachedBy(started::isUnreached);
        watch = Optional.of(started);
    }

    private static Collection<BrokerRegistration> active(OtherBrokers others) {
        return others.images().get().nodes().allBrokers().stream()
                .filter(broker -> broker.isActive() && broker.id() != others.nodeId())
                .toList();
    }

    @Override
    public List<Sign> signs() {
        List<Sign> signs = new ArrayList<>();
        watch.ifPresent(known -> known.unreached().forEach(id -> {
            signs.add(Sign.ofBroker(Sign.Type.UNREACHED, id, known.describe(id)));
            if (known.isLate(id)) {
                signs.add(Sign.ofBroker(Sign.Type.ANSWERS_LATE, id, ""));
            } else if (known.losesLargePackets(id)) {
                signs.add(Sign.ofBroker(Sign.Type.LARGE_PACKETS_LOST, id, ""));
            }
        }));
        return signs;
    }
}
