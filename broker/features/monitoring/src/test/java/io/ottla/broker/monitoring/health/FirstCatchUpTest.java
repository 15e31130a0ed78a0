package io.ottla.broker.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what node 3 waits for after its start, with one partition on the brokers 1, 2 and 3. */
class FirstCatchUpTest {
    private final ReplicatedTopic topic = new ReplicatedTopic(SimulatedBroker.start(1), 1, 1, 2, 3);
    private boolean isRefillingMetadata;
    private final FirstCatchUp catchUp = new FirstCatchUp(3, this::topics, () -> isRefillingMetadata);

    private TopicsImage topics() {
        return topic.broker.service.views().current().image().topics();
    }

    private static PartitionChangeRecord inSync(Integer... brokers) {
        return new PartitionChangeRecord().partitionId(0).isr(List.of(brokers));
    }

    private void apply(PartitionChangeRecord change) {
        topic.broker.apply(change.topicId(topics().topic(ReplicatedTopic.NAME).id()));
        topic.broker.publishWithoutSettling();
        topic.broker.settle();
    }

    @Test
    void aBrokerWaitsUntilItsOwnReplicaIsInSync() {
        apply(inSync(1));
        assertThat(catchUp.lacking()).hasValue("1 replica is not in sync yet");

        apply(inSync(1, 3));
        assertThat(catchUp.lacking()).isEmpty();
    }

    @Test
    void aBrokerThatFallsBehindLaterStaysReady() {
        assertThat(catchUp.lacking()).isEmpty();

        apply(inSync(1, 2));
        assertThat(catchUp.lacking()).isEmpty();
    }

    @Test
    void aPartitionWithoutALeaderIsNotAwaited() {
        apply(inSync(2).leader(PartitionRegistration.NO_LEADER));

        assertThat(catchUp.lacking()).isEmpty();
    }

    @Test
    void aReplicaThatAReassignmentAddsIsNotAwaited() {
        apply(inSync(1, 2).addingReplicas(List.of(3)));

        assertThat(catchUp.lacking()).isEmpty();
    }

    @Test
    void aPartitionOfOtherBrokersIsNotAwaited() {
        apply(inSync(1).replicas(List.of(1, 2)));

        assertThat(catchUp.lacking()).isEmpty();
    }

    @Test
    void anEmptiedControllerWaitsUntilItHasTheMetadata() {
        isRefillingMetadata = true;
        assertThat(catchUp.lacking()).hasValue("the controller is still copying the metadata");

        isRefillingMetadata = false;
        assertThat(catchUp.lacking()).isEmpty();
    }
}
