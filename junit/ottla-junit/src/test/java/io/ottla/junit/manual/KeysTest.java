package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A key picks a partition, and compound and salted keys spread one customer. */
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

    @Test
    void compoundKeysSpreadACustomerAndKeepEachOrderTogether(Producer<String, String> producer) throws Exception {
        Set<Integer> partitions = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            int placed = partitionOf(producer, HotKeyExample.compoundKey("customer-17", "order-" + i));
            int paid = partitionOf(producer, HotKeyExample.compoundKey("customer-17", "order-" + i));
            assertThat(paid).isEqualTo(placed);
            partitions.add(placed);
        }

        assertThat(partitions).hasSizeGreaterThan(3);
    }

    @Test
    void saltedKeysSpreadACustomerAndStillNameThatCustomer(Producer<String, String> producer) throws Exception {
        Set<Integer> partitions = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            String key = HotKeyExample.saltedKey("customer#17");
            assertThat(HotKeyExample.customerOf(key)).isEqualTo("customer#17");
            partitions.add(partitionOf(producer, key));
        }

        assertThat(partitions).hasSizeGreaterThan(2);
    }

    @Test
    void aKeyFromBeforeTheSaltingStillNamesItsCustomer() {
        assertThat(HotKeyExample.customerOf("customer-17")).isEqualTo("customer-17");
    }

    private static int partitionOf(Producer<String, String> producer, String key) throws Exception {
        return ClientsExample.sendOrder(producer, key, "an event").partition();
    }
}
