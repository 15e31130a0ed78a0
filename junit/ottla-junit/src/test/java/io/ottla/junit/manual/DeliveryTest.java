package io.ottla.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A consumer crashes at the second of three records, and another consumer of its group takes over. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"orders:1", "invoices:1"})
class DeliveryTest {
    private final List<String> handled = new ArrayList<>();
    private String bootstrap;
    private Producer<String, String> shop;

    private interface Turn {
        void take(Consumer<String, String> consumer, Handler handler);
    }

    @BeforeEach
    void orderThree(OttlaControl kafka, @BootstrapServers String bootstrap, Producer<String, String> shop)
            throws Exception {
        this.bootstrap = bootstrap;
        this.shop = shop;
        kafka.reset();
        for (String order : List.of("apple", "pear", "plum")) {
            ClientsExample.sendOrder(shop, "ann", order);
        }
    }

    @Test
    void atMostOnceLosesTheRestOfThePoll() throws Exception {
        crashAndTakeOver(DeliveryExample::atMostOnce);

        assertThat(handled).containsExactly("apple", "last");
    }

    @Test
    void atLeastOnceRepeatsTheStartOfThePoll() throws Exception {
        crashAndTakeOver(DeliveryExample::atLeastOnce);

        assertThat(handled).containsExactly("apple", "apple", "pear", "plum", "last");
    }

    @Test
    void aStoppedLoopCommitsItsTurnAndClosesItsConsumer(OttlaControl kafka) {
        AtomicBoolean isStopping = new AtomicBoolean();
        Consumer<String, String> consumer = join();

        DeliveryExample.runUntilStopped(
                consumer, record -> isStopping.set(record.value().equals("plum")), isStopping);

        kafka.group("billing").awaitCaughtUp();
        assertThatThrownBy(consumer::assignment).hasMessageContaining("closed");
    }

    @Test
    void exactlyOnceRepeatsTheWorkButPublishesEachResultOnce(OttlaControl kafka) throws Exception {
        try (Producer<String, String> crashed = DeliveryExample.transactionalProducer(bootstrap, "1");
                Consumer<String, String> consumer = join()) {
            assertCrashes(() -> DeliveryExample.exactlyOnce(consumer, crashed, order -> {
                // The first invoice is then in the log.
                crashed.flush();
                return handleUnlessPear(order);
            }));
        }
        // The next two instances show that a committed transaction has moved the group's offset.
        for (String order : List.of("fig", "last")) {
            ClientsExample.sendOrder(shop, "ann", order);
            try (Producer<String, String> producer = DeliveryExample.transactionalProducer(bootstrap, "1");
                    Consumer<String, String> consumer = join()) {
                while (!handled.contains(order)) {
                    DeliveryExample.exactlyOnce(consumer, producer, this::handle);
                }
            }
        }

        assertThat(handled).containsExactly("apple", "apple", "pear", "plum", "fig", "last");
        // A commit returns before its marker is in the partition.
        while (kafka.topic("invoices").records().size() < 5) {
            Thread.sleep(10);
        }
        assertThat(Stored.in(bootstrap, "invoices"))
                .map(ConsumerRecord::value)
                .containsExactly("apple", "pear", "plum", "fig", "last");
    }

    private void crashAndTakeOver(Turn turn) throws Exception {
        try (Consumer<String, String> consumer = join()) {
            assertCrashes(() -> turn.take(consumer, record -> handleUnlessPear(record.value())));
        }
        ClientsExample.sendOrder(shop, "ann", "last");
        try (Consumer<String, String> consumer = join()) {
            while (!handled.contains("last")) {
                turn.take(consumer, record -> handle(record.value()));
            }
        }
    }

    private Consumer<String, String> join() {
        return ClientsExample.join(bootstrap, "billing", "orders");
    }

    private static void assertCrashes(Runnable turn) {
        assertThatThrownBy(() -> {
                    while (true) {
                        turn.run();
                    }
                })
                .hasMessage("crash");
    }

    private String handleUnlessPear(String order) {
        if (order.equals("pear")) {
            throw new IllegalStateException("crash");
        }
        return handle(order);
    }

    private String handle(String order) {
        handled.add(order);
        return order;
    }
}
