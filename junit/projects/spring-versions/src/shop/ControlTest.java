package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.spring.EmbeddedOttla;
import org.junit.jupiter.api.Test;

/** Names a class of the broker, which JDK 17 cannot read. */
@EmbeddedOttla(topics = "orders", kraft = true, adminTimeout = 60)
class ControlTest {
    @Test
    void theControlSeesTheTopic(OttlaControl kafka) {
        assertThat(kafka.topic("orders").records()).isEmpty();
    }
}
