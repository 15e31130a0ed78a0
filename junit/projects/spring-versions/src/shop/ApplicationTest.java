package shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.ContainerTestUtils;
import org.springframework.test.annotation.DirtiesContext;

/** A Spring Boot application, with the attributes that all versions of the annotation have. */
@SpringBootTest(
        classes = ApplicationTest.Shop.class,
        properties = {
            "topic=orders",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            "spring.kafka.bootstrap-servers=${shop.brokers}"
        })
@DirtiesContext
@EmbeddedKafka(
        count = 1,
        controlledShutdown = true,
        ports = 0,
        partitions = 3,
        topics = "${topic}",
        brokerProperties = "${limit:message.max.bytes=2000000}",
        brokerPropertiesLocation = "classpath:broker.properties",
        bootstrapServersProperty = "shop.brokers",
        adminTimeout = 60)
class ApplicationTest {
    @Autowired
    private EmbeddedKafkaBroker broker;

    @Test
    void aListenerGetsTheRecordOfATemplate(
            @Autowired KafkaTemplate<String, String> template,
            @Autowired KafkaListenerEndpointRegistry listeners,
            @Autowired Shop shop)
            throws Exception {
        ContainerTestUtils.waitForAssignment(listeners.getListenerContainer("shop"), broker.getPartitionsPerTopic());
        template.send("orders", "pears").get();
        assertThat(shop.orders.poll(60, TimeUnit.SECONDS)).isEqualTo("pears");
    }

    @Test
    void theAnnotationsSettingsOverrideThoseOfTheFile() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
            var settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            assertThat(settings.get("max.message.bytes").value()).isEqualTo("2000000");
            assertThat(settings.get("retention.ms").value()).isEqualTo("7200000");
        }
    }

    @Nested
    class Inner {
        @Test
        void hasTheSameBroker(@Value("${spring.embedded.kafka.brokers}") String addresses) {
            assertThat(addresses).isEqualTo(broker.getBrokersAsString());
        }
    }

    @Configuration
    @EnableAutoConfiguration
    static class Shop {
        final BlockingQueue<String> orders = new LinkedBlockingQueue<>();

        @KafkaListener(id = "shop", topics = "orders")
        void take(String order) {
            orders.add(order);
        }
    }
}
