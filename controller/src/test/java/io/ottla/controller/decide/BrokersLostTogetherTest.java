package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the states between the commands and steps for lost brokers. Brokers 1 and 2 are lost, and 3 runs. */
final class BrokersLostTogetherTest {
    private static final List<TopicPartition> OF_T = List.of(new TopicPartition("t", 0));
    private static final List<TopicPartition> OF_U = List.of(new TopicPartition("u", 0));

    private DecidingCluster cluster;

    private FenceStaleBroker lose(DecidingCluster empty) {
        cluster = empty.withBrokers(1, 2, 3)
                .withTopic("t", List.of(List.of(1, 2, 3)))
                .withTopic("u", List.of(List.of(1, 2)));
        cluster.sessions().expire(1);
        cluster.sessions().expire(2);
        return new FenceStaleBroker(1, cluster.image().nodes().broker(1).epoch(), Set.of(1, 2));
    }

    private PartitionRegistration partition(String topic) {
        return cluster.partition(topic, 0);
    }

    @Test
    void bothLeaveInOneRecord() {
        FenceStaleBroker fence = lose(DecidingCluster.latest());
        cluster.accept(fence);

        assertThat(partition("t").isr().toList()).containsExactly(3);
        assertThat(partition("t").partitionEpoch()).isOne();
    }

    @Test
    void aLostBrokerLeadsUntilItsOwnFenceIfNoOtherCan() {
        FenceStaleBroker fence = lose(DecidingCluster.latest());
        cluster.accept(fence);

        assertThat(partition("u").leader()).isEqualTo(2);
    }

    @Test
    void aLostBrokerThatLacksRecordsWinsNoUncleanElection() {
        cluster = DecidingCluster.latest().withBrokers(1, 2, 3).withTopic("u", List.of(List.of(1, 2)));
        cluster.setTopicConfig("u", "unclean.leader.election.enable", "true");
        cluster.accept(cluster.heartbeat(2, true, false));
        cluster.unfence(2);
        cluster.sessions().expire(1);
        cluster.sessions().expire(2);

        cluster.accept(new FenceStaleBroker(1, cluster.image().nodes().broker(1).epoch(), Set.of(1, 2)));

        assertThat(partition("u").hasLeader()).isFalse();
    }

    @Test
    void aBrokerThatReturnsBetweenTwoStepsIsNotPassedOver() {
        FenceStaleBroker fence = lose(DecidingCluster.latest());
        cluster.accept(new BrokerCommand.Step(fence, OF_T));
        assertThat(partition("t").leader()).isEqualTo(3);
        assertThat(partition("u").leader()).isEqualTo(1);

        cluster.accept(cluster.heartbeat(2, false, false));
        cluster.accept(fence);

        assertThat(partition("u").leader()).isEqualTo(2);
    }

    @Test
    void aFenceEndsWhenItsBrokerReturns() {
        FenceStaleBroker fence = lose(DecidingCluster.latest());
        cluster.accept(new BrokerCommand.Step(fence, OF_U));

        cluster.accept(cluster.heartbeat(1, false, false));
        cluster.accept(new BrokerCommand.Step(fence, OF_T));

        assertThat(cluster.accept(fence)).isFalse();
        assertThat(partition("t").leader()).isEqualTo(1);
        assertThat(partition("u").leader()).isEqualTo(1);
    }

    @Test
    void aShutdownInStepsStillWaitsUntilTheOthersKnow() {
        cluster = DecidingCluster.latest().withBrokers(1, 2).withTopic("t", List.of(List.of(1, 2)));
        BrokerHeartbeat heartbeat = cluster.heartbeat(1, false, true);
        cluster.accept(new BrokerCommand.Step(heartbeat, OF_T));
        assertThat(partition("t").leader()).isEqualTo(2);

        assertThat(cluster.accept(heartbeat).shouldShutDown()).isFalse();
    }
}
