package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** The replicas of a topic that is created without a count, where they follow the brokers. */
class ExpectedBrokersTest {
    private final DecidingCluster cluster = DecidingCluster.latest();

    private PartitionRegistration created(String name) {
        cluster.accept(
                new CreateTopics(List.of(new CreateTopics.NewTopic(name, 1, (short) -1, List.of(), Map.of())), false));
        return cluster.partition(name, 0);
    }

    @Test
    void eachBrokerAddsAReplicaUpToThree() {
        cluster.countingBrokers(7, 8, 9);
        for (int brokers = 1; brokers <= 4; brokers++) {
            cluster.withBrokers(brokers);

            assertThat(created("t" + brokers).replicas().size()).isEqualTo(Math.min(3, brokers));
        }
    }

    @Test
    void aVoterThatHasYetToStartAndAFencedBrokerGetReplicas() {
        cluster.countingBrokers(1, 2, 3).withBrokers(1).register(2);

        PartitionRegistration partition = created("t");

        assertThat(partition.replicas().toList()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(partition.isr().toList()).containsExactly(1);
    }

    @Test
    void aBrokerThatIsStoppingGetsAReplica() {
        cluster.countingBrokers(1, 2, 3).withBrokers(1, 2, 3).withTopic("led", List.of(List.of(3, 1)));
        cluster.accept(cluster.heartbeat(3, false, true));
        assertThat(cluster.image().nodes().broker(3).isHandingOver()).isTrue();

        PartitionRegistration partition = created("t");

        assertThat(partition.replicas().toList()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(partition.isr().toList()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void brokersThatJoinSoonAfterGetReplicasOfTopicsWithoutACount() {
        cluster.countingBrokers(7, 8, 9).withBrokers(1).withTopic("chosen", List.of(List.of(1)));
        created("early");

        cluster.withBrokers(2, 3, 4);

        assertThat(cluster.partition("early", 0).replicas().toList()).containsExactly(1, 2, 3);
        assertThat(cluster.partition("early", 0).addingReplicas().toList()).containsExactly(2, 3);
        assertThat(cluster.partition("chosen", 0).replicas().toList()).containsExactly(1);
    }

    @Test
    void anOldTopicGetsNoReplicaOnANewBroker() {
        cluster.countingBrokers(7, 8, 9).withBrokers(1);
        created("old");
        cluster.sessions().nowMs += 601_000;

        cluster.withBrokers(2);

        assertThat(cluster.partition("old", 0).replicas().toList()).containsExactly(1);
    }

    @Test
    void aVoterThatIsNoBrokerGetsNoReplica() {
        cluster.countingBrokers(1, 2, 3).withBrokers(1, 2);
        cluster.accept(new RegisterController(new ControllerRegistration(
                3,
                DecidingCluster.directory(3),
                false,
                TreePMap.empty(),
                TreePMap.from(FeaturePolicy.CURRENT.ofController(false)),
                Optional.empty())));

        assertThat(created("t").replicas().toList()).containsExactlyInAnyOrder(1, 2);
    }
}
