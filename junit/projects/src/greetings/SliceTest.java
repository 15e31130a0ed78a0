package greetings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.spring.EmbeddedOttla;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Tests a context without Spring Boot's auto-configuration. */
@SpringJUnitConfig(Object.class)
@DirtiesContext
@EmbeddedOttla
class SliceTest {
    @Test
    void theContextHasConnectionDetails(
            @Autowired KafkaConnectionDetails details, @Autowired EmbeddedKafkaBroker broker) {
        assertThat(details.getConsumer().getBootstrapServers()).containsExactly(broker.getBrokersAsString());
    }
}
