package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Heartbeats name brokers that their senders cannot reach. Broker 1 leads all partitions. */
class DetoursTest {
    private static final String OF_THREE = "three-replicas";
    private static final String OF_TWO = "two-replicas";

    private final DecidingCluster cluster = DecidingCluster.latest()
            .withBrokers(1, 2, 3)
            .withTopic(OF_THREE, List.of(List.of(1, 2, 3)))
            .withTopic(OF_TWO, List.of(List.of(1, 2)));

    private void misses(int sender, int... ids) {
        Map<Integer, Long> epochs = new TreeMap<>();
        for (int id : ids) {
            epochs.put(id, cluster.image().nodes().broker(id).epoch());
        }
        report(sender, epochs);
    }

    private void report(int sender, Map<Integer, Long> epochs) {
        long epoch = cluster.image().nodes().broker(sender).epoch();
        cluster.accept(new BrokerHeartbeat(
                sender,
                epoch,
                cluster.nextOffset() - 1,
                false,
                false,
                List.of(),
                Optional.empty(),
                new Reach(epochs, Set.of())));
        cluster.accept(
                new Detours(sender, cluster.image().topics().index().on(sender).all()));
    }

    private PartitionRegistration partition(String topic) {
        return cluster.partition(topic, 0);
    }

    @Test
    void aLeaderThatTwoBrokersMissLosesTheLeadAndLeavesTheInSyncReplicas() {
        misses(3, 1);
        misses(2, 1);

        assertThat(partition(OF_THREE).leader()).isEqualTo(2);
        assertThat(partition(OF_THREE).isr().toList()).containsExactly(2, 3);
        assertThat(partition(OF_TWO).leader()).isEqualTo(2);
    }

    @Test
    void aSingleWitnessLeavesTheInSyncReplicasLaterIfTwoRemain() {
        misses(2, 1);
        assertThat(partition(OF_THREE).isr().toList()).containsExactly(1, 2, 3);

        cluster.sessions().nowMs += 3_000;
        misses(2, 1);

        assertThat(partition(OF_THREE).isr().toList()).containsExactly(1, 3);
        assertThat(partition(OF_TWO).isr().toList()).containsExactly(1, 2);
        assertThat(partition(OF_TWO).leader()).isEqualTo(1);
    }

    @Test
    void aWitnessThatTwoBrokersMissLeavesTheInSyncReplicasAtOnce() {
        misses(1, 2);
        misses(3, 2);

        misses(2, 1);

        assertThat(partition(OF_THREE).isr().toList()).containsExactly(1, 3);
    }

    @Test
    void aFailoverPassesOverABrokerThatIsOutOfReach() {
        misses(3, 2);

        cluster.accept(cluster.heartbeat(1, true, false));

        assertThat(partition(OF_THREE).leader()).isEqualTo(3);
        assertThat(partition(OF_TWO).leader()).isEqualTo(2);
    }

    @Test
    void ofTwoBrokersTheReachableOneLeads() {
        cluster.accept(cluster.heartbeat(3, true, false));
        misses(2, 1);
        misses(1, 2);
        cluster.sessions().nowMs += 3_000;
        misses(2, 1);
        assertThat(partition(OF_TWO).leader()).isEqualTo(1);

        misses(1);
        misses(2, 1);

        assertThat(partition(OF_TWO).leader()).isEqualTo(2);
    }

    @Test
    void aFollowerThatMayLackRecordsGetsNoLead() {
        for (int follower : List.of(2, 3)) {
            cluster.accept(cluster.heartbeat(follower, true, false));
            cluster.unfence(follower);
        }
        PartitionRegistration before = partition(OF_THREE);

        misses(2, 1);
        misses(3, 1);

        assertThat(partition(OF_THREE)).isEqualTo(before);
    }

    @Test
    void reportsAboutAnEarlierProcessOrAnUnknownBrokerAreIgnored() {
        Map<Integer, Long> outdated =
                Map.of(1, cluster.image().nodes().broker(1).epoch() - 1, 9, 0L);

        for (int sender : List.of(2, 3, 2, 3)) {
            report(sender, outdated);
        }

        assertThat(partition(OF_THREE).leader()).isEqualTo(1);
    }
}
