package io.ottla.junit.manual;

import static io.ottla.wire.api.ApiKey.INIT_PRODUCER_ID;
import static io.ottla.wire.api.ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** After a transaction has failed at the second of two orders, new clients publish each invoice once. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"orders:1", "invoices:1"})
class FailedTransactionTest {
    private OttlaControl kafka;
    private String bootstrap;

    @BeforeEach
    void orderTwo(OttlaControl kafka, @BootstrapServers String bootstrap, Producer<String, String> shop)
            throws Exception {
        this.kafka = kafka;
        this.bootstrap = bootstrap;
        kafka.reset();
        ClientsExample.sendOrder(shop, "ann", "apple");
        ClientsExample.sendOrder(shop, "ann", "pear");
    }

    @Test
    void aFailedSendFailsTheTransaction() throws Exception {
        failAtPearAndTakeOver(pear -> pear.repeat(500_000));
    }

    @Test
    void aFencedProducerPublishesNothing() throws Exception {
        failAtPearAndTakeOver(pear -> {
            DeliveryExample.transactionalProducer(bootstrap, "1").close();
            return pear;
        });
    }

    @Test
    void aConsumerThatHasLostItsPartitionsPublishesNothing() throws Exception {
        failAtPearAndTakeOver(pear -> {
            kafka.group("billing").expireMembers();
            return pear;
        });
    }

    /** A producer that stays would go on asking for its id, and could later fence the producer that replaces it. */
    @Test
    void aProducerWhoseStartFailsIsClosed() {
        String clientId = "producer-billing-refused";
        kafka.on(INIT_PRODUCER_ID).clientId(clientId).fail(TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

        assertThatThrownBy(() -> DeliveryExample.transactionalProducer(bootstrap, "refused"))
                .isInstanceOf(KafkaException.class);

        assertThat(Thread.getAllStackTraces().keySet()).map(Thread::getName).noneMatch(name -> name.endsWith(clientId));
    }

    private void failAtPearAndTakeOver(UnaryOperator<String> atPear) throws InterruptedException {
        assertThatThrownBy(() -> billUpToPear(atPear)).isInstanceOf(KafkaException.class);

        billUpToPear(UnaryOperator.identity());

        // A commit returns before its marker is in the partition.
        while (kafka.topic("invoices").records().size() < 2) {
            Thread.sleep(10);
        }
        assertThat(Stored.in(bootstrap, "invoices")).map(ConsumerRecord::value).containsExactly("apple", "pear");
    }

    private void billUpToPear(UnaryOperator<String> atPear) {
        List<String> orders = new ArrayList<>();
        try (Producer<String, String> producer = DeliveryExample.transactionalProducer(bootstrap, "1");
                Consumer<String, String> consumer = ClientsExample.join(bootstrap, "billing", "orders")) {
            while (!orders.contains("pear")) {
                DeliveryExample.exactlyOnce(consumer, producer, order -> {
                    orders.add(order);
                    return order.equals("pear") ? atPear.apply(order) : order;
                });
            }
        }
    }
}
