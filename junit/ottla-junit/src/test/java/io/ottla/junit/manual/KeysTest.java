package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A key picks a partition. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = "orders:6")
class KeysTest {
    @Test
    void aKeyAlwaysGoesToThePartitionOfItsMurmur2Hash(@BootstrapServers String bootstrap) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(ClientsExample.producerSettings(bootstrap))) {
            for (int i = 0; i < 40; i++) {
                String customer = "customer-" + i % 20;
                assertThat(ClientsExample.sendOrder(producer, customer, "order " + i)
                                .partition())
                        .isEqualTo(Partitioner.MURMUR2.partitionOf(customer.getBytes(UTF_8), 6));
            }
        }
    }
}
