package io.ottla.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link OttlaTest} with a cluster of three brokers. */
@OttlaTest(brokers = 3, topics = "orders:3")
@Tag("full")
class ClusterTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void clientsGoOnWhileABrokerIsStopped(
            OttlaCluster cluster, Producer<String, Integer> producer, Consumer<String, Integer> consumer)
            throws ExecutionException, InterruptedException {
        for (int stopped = 1; stopped <= 3; stopped++) {
            cluster.stop(stopped);
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, "pears", 3 * stopped + partition))
                        .get();
            }
            cluster.restart(stopped);
        }

        consumer.subscribe(List.of("orders"));

        List<Integer> read = new ArrayList<>();
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (read.size() < 9 && System.nanoTime() - deadlineNanos < 0) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
        }
        assertThat(read).containsExactlyInAnyOrder(3, 4, 5, 6, 7, 8, 9, 10, 11);
    }

    @Test
    void theBootstrapServersNameAllBrokers(OttlaCluster cluster, @BootstrapServers String addresses) {
        assertThat(addresses.split(",", -1)).hasSize(3);
        assertThat(cluster.bootstrapServers()).isEqualTo(addresses);
    }
}
