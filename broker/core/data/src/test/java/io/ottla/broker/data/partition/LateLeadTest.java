package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.controller.image.PartitionRegistration;
import org.junit.jupiter.api.Test;

/** A replica is leaderless while its removal is in doubt, and then leads in the same epoch. */
class LateLeadTest {
    @Test
    void theLogLearnsOfTheEpoch() {
        SimulatedBroker broker = SimulatedBroker.start(1);
        broker.createTopic("topic", 1);
        Partition partition = broker.partition("topic", 0);
        Leadership before = partition.leadership();
        int epoch = before.epoch() + 1;

        partition.lead(new Leadership(PartitionRegistration.NO_LEADER, false, epoch, before.standing(), null), 0);
        partition.lead(new Leadership(SimulatedBroker.NODE_ID, true, epoch, before.standing(), null), 0);

        assertThat(partition.log().epochs().latest()).hasValue(epoch);
    }
}
