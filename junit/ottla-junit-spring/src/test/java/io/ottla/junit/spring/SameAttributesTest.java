package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Fails when a new version of Spring Kafka adds an attribute to its annotation. */
class SameAttributesTest {
    @Test
    void eachAttributeOfEmbeddedKafkaExistsWithItsDefault() {
        assertThat(EmbeddedKafka.class.getDeclaredMethods())
                .isNotEmpty()
                .allSatisfy(theirs -> assertThat(
                                EmbeddedOttla.class.getMethod(theirs.getName()).getDefaultValue())
                        .isEqualTo(theirs.getDefaultValue()));
    }
}
