package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A failed record waits in a delayed topic while later records go on, and becomes a dead letter at its third failure. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"orders:1", "billing-dead:1"})
class RetryTest {
    private static final long DELAY_MS = 300;

    @Test
    void aPassingFailureIsRetriedAndALastingFailureBecomesADeadLetter(
            @BootstrapServers String bootstrap, Admin admin, Producer<String, String> producer) throws Exception {
        var retries = new NewTopic("billing-retry", 1, (short) 1)
                .configs(Map.of("ottla.delivery.delay.ms", Long.toString(DELAY_MS)));
        admin.createTopics(List.of(retries)).all().get();
        for (String order : List.of("hopeless", "flaky", "good")) {
            ClientsExample.sendOrder(producer, "ann", order);
        }
        List<String> attempts = new ArrayList<>();

        try (Consumer<String, String> consumer = ClientsExample.join(bootstrap, "billing", "orders", "billing-retry")) {
            while (attempts.size() < 6) {
                RetryExample.withRetries(consumer, producer, record -> {
                    attempts.add(record.value());
                    boolean isFirstAttempt = record.topic().equals("orders");
                    if (record.value().equals("hopeless") || (record.value().equals("flaky") && isFirstAttempt)) {
                        throw new BadRecordException("no credit");
                    }
                });
            }
        }

        assertThat(attempts).containsExactly("hopeless", "flaky", "good", "hopeless", "flaky", "hopeless");
        var retried = Stored.in(bootstrap, "billing-retry");
        assertThat(retried.getLast().timestamp() - retried.getFirst().timestamp())
                .isGreaterThanOrEqualTo(DELAY_MS);
        assertThat(Stored.in(bootstrap, "billing-dead")).singleElement().satisfies(letter -> {
            assertThat(letter.key()).isEqualTo("ann");
            assertThat(letter.value()).isEqualTo("hopeless");
            assertThat(letter.headers())
                    .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                    .containsExactly("attempts=3", "error=" + new BadRecordException("no credit"));
        });
    }
}
