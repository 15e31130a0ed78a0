package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the rounds in which the controller elects leaders by itself. A round covers a limited number of partitions, and
 * replies with the command for the next ones.
 */
final class PeriodicElectionTest {
    private static final PeriodicElection PREFERRED = new PeriodicElection(ElectLeaders.Kind.PREFERRED);
    private static final PeriodicElection UNCLEAN = new PeriodicElection(ElectLeaders.Kind.UNCLEAN);

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1, 2, 3);

    /** Changes a partition's state directly, without a command. */
    private void set(String topic, int partition, PartitionChangeRecord change) {
        cluster.apply(change.topicId(cluster.image().topics().topic(topic).id()).partitionId(partition));
    }

    @Test
    void partitionsReturnToPreferredLeadersThatAreInSync() {
        cluster.withTopic("t", List.of(List.of(1, 2), List.of(1, 2), List.of(2, 3)));
        set("t", 0, new PartitionChangeRecord().leader(2));
        set("t", 1, new PartitionChangeRecord().leader(2).isr(List.of(2)));

        assertThat(cluster.accept(PREFERRED)).isEmpty();

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(1);
        assertThat(cluster.partition("t", 1).leader()).isEqualTo(2);
        assertThat(cluster.lastRecords()).hasSize(1);

        cluster.accept(PREFERRED);
        assertThat(cluster.lastRecords()).isEmpty();
    }

    @Test
    void manyPartitionsReturnToTheirPreferredLeadersInSteps() {
        int count = PeriodicElection.PARTITIONS_MAX + 1;
        cluster.withTopic("t", Collections.nCopies(count, List.of(1, 2)));
        for (int id = 0; id < count; id++) {
            set("t", id, new PartitionChangeRecord().leader(2));
        }

        PeriodicElection rest = cluster.accept(PREFERRED).orElseThrow();
        assertThat(cluster.lastRecords()).hasSize(PeriodicElection.PARTITIONS_MAX);
        assertThat(cluster.accept(rest)).isEmpty();
        assertThat(cluster.lastRecords()).hasSize(1);
    }

    @Test
    void recordsAreLostOnlyWhereTheTopicPermitsIt() {
        for (String topic : List.of("safe", "lossy")) {
            cluster.withTopic(topic, List.of(List.of(1, 2)));
            set(topic, 0, new PartitionChangeRecord().isr(List.of(9)).leader(PartitionRegistration.NO_LEADER));
        }
        cluster.setTopicConfig("lossy", "unclean.leader.election.enable", "true");

        assertThat(cluster.accept(UNCLEAN)).isEmpty();

        assertThat(cluster.partition("safe", 0).hasLeader()).isFalse();
        assertThat(cluster.partition("lossy", 0).leader()).isEqualTo(1);
        assertThat(cluster.partition("lossy", 0).leaderRecoveryState()).isEqualTo(LeaderRecoveryState.RECOVERING);
    }
}
