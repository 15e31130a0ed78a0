package shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AliasFor;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** A test without a Spring context, whose annotation is part of another one. */
@PlainTest.TwoBrokers(topics = "orders")
class PlainTest {
    private static String addresses;

    @BeforeAll
    static void findBroker() {
        addresses = EmbeddedKafkaCondition.getBroker().getBrokersAsString();
    }

    @Test
    void aConsumerGetsARecord(EmbeddedKafkaBroker broker) throws Exception {
        assertThat(addresses.split(",")).hasSize(2);
        broker.addTopics("payments");
        assertThat(broker.getTopics()).containsExactlyInAnyOrder("orders", "payments");
        try (var producer = new KafkaProducer<Integer, String>(KafkaTestUtils.producerProps(broker));
                var consumer = new KafkaConsumer<>(
                        Map.of("bootstrap.servers", addresses, "group.id", "shop"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            producer.send(new ProducerRecord<>("orders", "pears")).get();
            broker.consumeFromAnEmbeddedTopic(consumer, "orders");
            assertThat(KafkaTestUtils.getSingleRecord(consumer, "orders").value())
                    .isEqualTo("pears");
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @EmbeddedKafka(
            value = 2,
            ports = {0, 0},
            adminTimeout = 60)
    @interface TwoBrokers {
        @AliasFor(annotation = EmbeddedKafka.class)
        String[] topics();
    }
}
