package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import org.junit.jupiter.api.Test;

/** Another process registers under the id of a running broker. */
class ReplacedBrokerTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void theBrokerNeitherLeadsNorFollowsUntilItIsRegisteredAgain() {
        broker.createTopic("alone", 1);
        ReplicatedTopic followed = new ReplicatedTopic(broker, 1, 1, 2);
        followed.elect(2);

        register(new Uuid(9, 9), 100);
        assertThat(broker.partition("alone", 0).leadership().leads()).isFalse();
        assertThat(followed.partition().leadership().leaderId()).isEqualTo(-1);

        register(broker.incarnationId, 101);
        assertThat(followed.partition().leadership().leaderId()).isEqualTo(2);
    }

    private void register(Uuid incarnationId, long epoch) {
        broker.apply(new RegisterBrokerRecord()
                .brokerId(SimulatedBroker.NODE_ID)
                .brokerEpoch(epoch)
                .incarnationId(incarnationId));
        broker.publishWithoutSettling();
        broker.settle();
    }
}
