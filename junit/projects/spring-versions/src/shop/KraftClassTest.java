package shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** From Spring Boot 3.2 on, a test may ask for the broker by its class. */
@SpringJUnitConfig(Object.class)
@DirtiesContext
@EmbeddedKafka(adminTimeout = 60)
class KraftClassTest {
    @Test
    void theBrokerLendsAnAdminClient(@Autowired EmbeddedKafkaKraftBroker broker) {
        broker.doWithAdmin(
                admin -> assertThat(admin.describeCluster().clusterId()).succeedsWithin(Duration.ofMinutes(1)));
    }
}
