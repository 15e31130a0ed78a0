package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.OttlaExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** With one instance for all tests, Spring loads the context before JUnit's {@code beforeAll}. */
@Tag("full")
@SpringJUnitConfig(Object.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DynamicPropertyTest {
    @RegisterExtension
    static final OttlaExtension KAFKA = new OttlaExtension();

    @Value("${address}")
    private String address;

    @DynamicPropertySource
    static void addAddress(DynamicPropertyRegistry properties) {
        properties.add("address", KAFKA::bootstrapServers);
    }

    @Test
    void theContextHasTheAddress() {
        assertThat(address).isEqualTo(KAFKA.bootstrapServers());
    }
}
