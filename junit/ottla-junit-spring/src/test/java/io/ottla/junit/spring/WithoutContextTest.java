package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.OttlaControl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;

/** A class without a Spring context gets its broker from JUnit. */
@Tag("full")
@EmbeddedOttla(topics = "outer")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WithoutContextTest {
    private final EmbeddedKafkaBroker outer = EmbeddedKafkaCondition.getBroker();

    @AfterAll
    void theBrokerOutlivesTheNestedClasses() {
        assertThat(EmbeddedKafkaCondition.getBroker()).isSameAs(outer);
        assertThat(System.getProperty("spring.embedded.kafka.brokers")).isEqualTo(outer.getBrokersAsString());
    }

    @Test
    void theBrokerAndItsControlAreParameters(EmbeddedKafkaBroker broker, OttlaControl control) {
        assertThat(broker).isSameAs(outer);
        assertThat(control.topic("outer").records()).isEmpty();
    }

    @Nested
    class WithoutAnnotation {
        @Test
        void sharesTheBroker(EmbeddedKafkaBroker broker) {
            assertThat(broker).isSameAs(outer);
        }
    }

    @Nested
    @EmbeddedOttla(topics = "inner")
    class WithAnotherAnnotation {
        @Test
        void hasItsOwnBroker(EmbeddedKafkaBroker broker) {
            assertThat(broker.getTopics()).containsExactly("inner");
        }
    }
}
