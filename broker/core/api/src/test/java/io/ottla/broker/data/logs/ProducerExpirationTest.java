package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.record.metadata.ConfigRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code producer.id.expiration.ms} can be changed while the broker runs. The broker removes expired
 * producers every ten minutes.
 */
class ProducerExpirationTest {
    private static final int A_DAY_MS = 86_400_000;

    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @BeforeEach
    void produce() {
        broker.createTopic("topic", 1);
        new Requests(broker)
                .append(
                        "topic",
                        0,
                        Records.records(Records.builder(broker.nowMs(), "a").producer(9, (short) 0, 0)));
    }

    @Test
    void aShorterTimeAppliesToKnownProducers() {
        broker.advance(1_300_000);
        assertThat(producers(broker)).isEqualTo(1);

        expireAfter(1_000);
        broker.advance(700_000);

        assertThat(producers(broker)).isZero();
    }

    @Test
    void aLongerTimeAppliesWhenLogsAreOpenedAgain() {
        expireAfter(3 * A_DAY_MS);
        broker.advance(2 * A_DAY_MS);
        broker.stop();

        SimulatedBroker after = broker.startAgain(broker.disk);
        after.advance(2 * A_DAY_MS);

        assertThat(producers(after)).isEqualTo(1);
    }

    private static int producers(SimulatedBroker broker) {
        return broker.partition("topic", 0).log().producers().producerCount();
    }

    private void expireAfter(int ms) {
        broker.apply(new ConfigRecord()
                .resourceType((byte) 4)
                .resourceName("")
                .name("producer.id.expiration.ms")
                .value(String.valueOf(ms)));
        broker.publishWithoutSettling();
        broker.settle();
    }
}
