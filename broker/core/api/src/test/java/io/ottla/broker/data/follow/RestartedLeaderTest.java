package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import org.junit.jupiter.api.Test;

/** Tests which partitions a broker leads after it was killed. */
class RestartedLeaderTest {
    /**
     * The metadata on the broker's disk may be older than the last change of the in-sync replicas. A leader that relies
     * on such metadata could commit records that the present in-sync replicas lack.
     */
    @Test
    void replicatedPartitionsAreNotLedBeforeTheNextRegistration() {
        SimulatedBroker killed = SimulatedBroker.start(1);
        ReplicatedTopic topic = new ReplicatedTopic(killed, 1, 1, 2);
        Uuid id = topic.partition().topicId();
        killed.createTopic("single", 1);

        SimulatedBroker broker = killed.startAgain(killed.disk.afterKill());
        Partition replicated = broker.partition(ReplicatedTopic.NAME, 0);
        assertThat(replicated.leadership().leads()).isFalse();
        assertThat(broker.partition("single", 0).leadership().leads()).isTrue();

        broker.apply(new RegisterBrokerRecord()
                .brokerId(SimulatedBroker.NODE_ID)
                .brokerEpoch(6)
                .incarnationId(broker.incarnationId));
        broker.elect(id, 0, SimulatedBroker.NODE_ID);
        assertThat(replicated.leadership().leads()).isTrue();
    }
}
