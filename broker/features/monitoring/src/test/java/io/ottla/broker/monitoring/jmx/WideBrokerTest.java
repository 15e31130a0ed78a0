package io.ottla.broker.monitoring.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.broker.api.topic.ListPartitionReassignmentsHandler;
import io.ottla.broker.control.health.BrokerHealth;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.monitoring.health.FirstCatchUp;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker's work follows its own partitions. The test adds partitions of other brokers, and counts allocated bytes. */
class WideBrokerTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final class Broker {
        final SimulatedBroker node = SimulatedBroker.start(1);
        final Uuid own = node.createTopic("own", 5);
        final Map<String, Long> work = new LinkedHashMap<>();
        private int changes;

        Broker(int foreignTopics, boolean isZoneDead) {
            for (int topic = 0; topic < foreignTopics; topic++) {
                node.apply(new TopicRecord().name("foreign-" + topic).topicId(new Uuid(7, topic)));
                node.apply(new PartitionRecord()
                        .topicId(new Uuid(7, topic))
                        .replicas(List.of(2, 3, 4))
                        .isr(isZoneDead ? List.of(3, 4) : List.of(2, 3, 4))
                        .leader(isZoneDead ? 3 : 2));
            }
            publish();
        }

        void publish() {
            node.publishWithoutSettling();
            node.settle();
        }

        ClusterImage image() {
            return node.service.views().current().image();
        }

        List<Integer> moving() {
            var handler = new ListPartitionReassignmentsHandler(this::image);
            return node.call(handler, 0, new ListPartitionReassignmentsRequest().topics(null)).topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(partition -> partition.partitionIndex())
                    .toList();
        }

        /** The first run loads classes. */
        void count(String job, Runnable task) {
            task.run();
            long beforeBytes = THREADS.getCurrentThreadAllocatedBytes();
            task.run();
            work.put(job, THREADS.getCurrentThreadAllocatedBytes() - beforeBytes);
        }

        Map<String, Long> countAll() {
            count("a scrape", () -> {
                MetricsRegistry metrics = new MetricsRegistry();
                var unused = new BrokerHealth(node.service.views(), node.service.partitions(), metrics);
                assertThat(metrics.snapshot()).isNotEmpty();
            });
            count(
                    "the MBeans",
                    () -> assertThat(
                                    BrokerBeans.reassigning(node.service.views().current()))
                            .isZero());
            count(
                    "a health check",
                    () -> assertThat(new FirstCatchUp(1, () -> image().topics(), () -> false).lacking())
                            .isEmpty());
            count("a list of moves", () -> assertThat(moving()).isEmpty());
            count("a new leader", () -> node.elect(own, 0, 1));
            count("a change of the brokers' configuration", () -> {
                node.apply(new ConfigRecord()
                        .resourceType((byte) 4)
                        .resourceName("")
                        .name("log.retention.ms")
                        .value(Integer.toString(1_000_000 + changes++)));
                publish();
            });
            return work;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void partitionsOfOtherBrokersAddNoWork(boolean isZoneDead) {
        Map<String, Long> small = new Broker(1_000, isZoneDead).countAll();
        Map<String, Long> large = new Broker(10_000, isZoneDead).countAll();

        assertThat(large.keySet().stream().filter(job -> large.get(job) > 2 * small.get(job)))
                .as("%s against %s", large, small)
                .isEmpty();
    }

    @Test
    void aMoveIsListedUntilItEndsOrItsTopicIsDeleted() {
        Broker broker = new Broker(0, false);
        for (int partition : List.of(3, 1)) {
            broker.node.apply(change(broker, partition).replicas(List.of(1, 2)).addingReplicas(List.of(2)));
        }
        broker.publish();
        assertThat(broker.moving()).containsExactly(1, 3);

        broker.node.apply(change(broker, 1).addingReplicas(List.of()));
        broker.publish();
        assertThat(broker.image().topics().index().reassigning().size()).isEqualTo(1);

        broker.node.deleteTopic(broker.own);
        assertThat(broker.moving()).isEmpty();
    }

    private static PartitionChangeRecord change(Broker broker, int partition) {
        return new PartitionChangeRecord().topicId(broker.own).partitionId(partition);
    }
}
