package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.OttlaExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The way for Spring Boot 2. */
@SpringBootTest(classes = ExtensionTest.Shop.class)
@DirtiesContext
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExtensionTest {
    @RegisterExtension
    static final OttlaExtension KAFKA = new OttlaExtension();

    @DynamicPropertySource
    static void kafka(DynamicPropertyRegistry properties) {
        properties.add("spring.kafka.bootstrap-servers", KAFKA::bootstrapServers);
    }

    @Test
    void aTemplateWrites(@Autowired KafkaTemplate<String, String> template) throws Exception {
        assertThat(template.send("orders", "pears").get().getRecordMetadata().offset())
                .isZero();
    }

    @Configuration
    @EnableAutoConfiguration
    static class Shop {}
}
