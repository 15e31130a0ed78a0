package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.controller.Metadata;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionCounts;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The beans about the cluster's metadata. */
final class ControllerBeans {
    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=";

    private ControllerBeans() {}

    /** As in Kafka, each controller counts topics, partitions and brokers, also while another one is active. */
    static List<Bean<?>> ofController(Metadata node, MetricsRegistry metrics, LongSupplier clockNs) {
        return List.of(
                gauge("ActiveControllerCount", () -> (int) metrics.sum(MetricName.of("cluster_active_controllers"))),
                gauge("GlobalTopicCount", () -> node.image().topics().byName().size()),
                gauge(
                        "GlobalPartitionCount",
                        () -> partitions(node.image().topics().counts())),
                gauge(
                        "OfflinePartitionsCount",
                        () -> node.image().topics().counts().leaderless()),
                gauge(
                        "PreferredReplicaImbalanceCount",
                        () -> node.image().topics().index().displaced().size()),
                gauge("ActiveBrokerCount", () -> brokers(node.image(), broker -> !broker.fenced())),
                gauge("FencedBrokerCount", () -> brokers(node.image(), BrokerRegistration::fenced)),
                gauge("LastAppliedRecordOffset", () -> node.image().applied().offset()),
                new Meter("elections", () -> metrics.sum(MetricName.of("cluster_unclean_elections_total")), clockNs)
                        .bean("kafka.controller:type=ControllerStats,name=UncleanLeaderElectionsPerSec"));
    }

    private static Bean<?> gauge(String name, Supplier<?> value) {
        return Bean.gauge(CONTROLLER + name, value);
    }

    private static int partitions(PartitionCounts counts) {
        return counts.leaderless()
                + counts.led().values().stream().mapToInt(Integer::intValue).sum();
    }

    private static int brokers(ClusterImage image, Predicate<BrokerRegistration> test) {
        return (int) image.nodes().allBrokers().stream().filter(test).count();
    }
}
