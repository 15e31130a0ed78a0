package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An unusual record gets its three attempts and becomes a dead letter, instead of stopping its consumer. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"orders:1", "billing-retry:1", "billing-dead:1"})
class PoisonRecordTest {
    private String bootstrap;
    private Producer<String, String> producer;

    @BeforeEach
    void reset(OttlaControl kafka, @BootstrapServers String bootstrap, Producer<String, String> producer) {
        this.bootstrap = bootstrap;
        this.producer = producer;
        kafka.reset();
    }

    @Test
    void aLargeValueThatTheErrorQuotesBecomesADeadLetter() throws Exception {
        assertBecomesADeadLetter(new ProducerRecord<>("orders", "ann", "x".repeat(600_000)));
    }

    @Test
    void aRecordWithTheSendersOwnHeaderOfAttemptsBecomesADeadLetter() throws Exception {
        var order = new ProducerRecord<>("orders", "ann", "pear");
        order.headers().add("attempts", "many".getBytes(UTF_8));

        assertBecomesADeadLetter(order);
    }

    @Test
    void aRecordWithoutKeyAndValueBecomesADeadLetter() throws Exception {
        assertBecomesADeadLetter(new ProducerRecord<>("orders", null, null));
    }

    @Test
    void aFailureOfTheDatabaseMovesNoRecord() throws Exception {
        ClientsExample.sendOrder(producer, "ann", "pear");

        try (Consumer<String, String> consumer = ClientsExample.join(bootstrap, "billing", "orders")) {
            assertThatThrownBy(() -> {
                        while (Stored.in(bootstrap, "billing-retry").isEmpty()) {
                            RetryExample.withRetries(consumer, producer, record -> {
                                throw new IllegalStateException("no database");
                            });
                        }
                    })
                    .hasMessage("no database");
        }

        assertThat(Stored.in(bootstrap, "billing-retry")).isEmpty();
    }

    private void assertBecomesADeadLetter(ProducerRecord<String, String> order) throws Exception {
        producer.send(order).get();
        List<String> readFrom = new ArrayList<>();

        try (Consumer<String, String> consumer = ClientsExample.join(bootstrap, "billing", "orders", "billing-retry")) {
            while (readFrom.size() < 3) {
                RetryExample.withRetries(consumer, producer, record -> {
                    readFrom.add(record.topic());
                    throw new BadRecordException("cannot parse " + record.value());
                });
            }
        }

        assertThat(readFrom).containsExactly("orders", "billing-retry", "billing-retry");
        assertThat(Stored.in(bootstrap, "billing-dead")).singleElement().satisfies(letter -> {
            assertThat(letter.key()).isEqualTo(order.key());
            assertThat(letter.value()).isEqualTo(order.value());
        });
    }
}
