package io.ottla.broker.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.metrics.Sample;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the metric {@code isr_shrinks_total}, which counts how often the in-sync replicas of a partition shrink. A
 * replica that a reassignment removes does not count.
 */
class BrokerHealthTest {
    private final ReplicatedTopic topic = new ReplicatedTopic(SimulatedBroker.start(1), 1, 1, 2, 3);
    private final PartitionService service = topic.broker.service;
    private final MetricsRegistry metrics = new MetricsRegistry();
    private final BrokerHealth health = new BrokerHealth(service.views(), service.partitions(), metrics);

    private long shrinksAfter(PartitionChangeRecord change) {
        ClusterImage before = service.views().current().image();
        topic.broker.apply(
                change.topicId(before.topics().topic(ReplicatedTopic.NAME).id()));
        topic.broker.publishWithoutSettling();
        topic.broker.settle();
        ClusterImage after = service.views().current().image();
        health.onImage(before, after, ImageDelta.between(before, after));
        return metrics.snapshot().stream()
                .filter(sample -> sample.name().toString().equals("isr_shrinks_total"))
                .mapToLong(sample -> ((Sample.Count) sample).sum())
                .sum();
    }

    @Test
    void aRemovedReplicaDoesNotCountAsOneThatFellBehind() {
        assertThat(shrinksAfter(new PartitionChangeRecord()
                        .partitionId(0)
                        .replicas(List.of(1, 2))
                        .isr(List.of(1, 2))))
                .isZero();
        assertThat(shrinksAfter(new PartitionChangeRecord().partitionId(0).isr(List.of(1))))
                .isEqualTo(1);
    }
}
