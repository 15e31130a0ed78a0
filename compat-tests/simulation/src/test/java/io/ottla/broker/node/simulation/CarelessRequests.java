package io.ottla.broker.node.simulation;

import io.ottla.controller.decide.CreatePartitions;
import io.ottla.controller.decide.TopicNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Requests that must do no harm: those of a script for all topics, and topics that differ from others only in case. */
record CarelessRequests(SimulatedCluster cluster) {
    void sendAny() {
        Operator operator = cluster.operator();
        String internal = cluster.anyOf(TopicNames.INTERNAL);
        switch (cluster.random().nextInt(4)) {
            case 0 ->
                operator.submit(new CreatePartitions(
                        List.of(new CreatePartitions.Growth(internal, 7, Optional.empty())), false));
            case 1 -> operator.configure(internal, "retention.ms", "1");
            case 2 -> createInUpperCase(cluster.plan().has(ClusterPlan.Trait.COORDINATORS) ? "ledger" : internal);
            default -> createInUpperCase(TopicNames.METADATA_LOG);
        }
    }

    /** Only where the controller can know that it must refuse. */
    private void createInUpperCase(String topic) {
        if (cluster.plan().ignoresCase(1) && !cluster.plan().passesForKafka(1)) {
            cluster.operator().createTopic(topic.toUpperCase(Locale.ROOT), List.of(1, 2, 3));
        }
    }
}
