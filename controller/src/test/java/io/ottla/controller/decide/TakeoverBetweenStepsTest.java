package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kafka's controller may take over after any step or command. It moves a lead when it fences the leader, and elects a
 * leader when it unfences a broker. So it would overlook a fenced leader, and a partition that waits for an active
 * broker. Broker 3 always runs.
 */
final class TakeoverBetweenStepsTest {
    private static final List<List<Integer>> REPLICAS =
            List.of(List.of(1), List.of(1, 2), List.of(2, 1), List.of(1, 2, 3), List.of(1));

    private DecidingCluster cluster;

    private void start(boolean hasElr) {
        cluster = (hasElr ? DecidingCluster.latest() : DecidingCluster.withoutElr()).withBrokers(1, 2, 3);
        for (int at = 0; at < REPLICAS.size(); at++) {
            cluster.withTopic("t" + at, List.of(REPLICAS.get(at)));
        }
    }

    private FenceStaleBroker fence(int id, Set<Integer> lost) {
        lost.forEach(cluster.sessions()::expire);
        return new FenceStaleBroker(id, cluster.image().nodes().broker(id).epoch(), lost);
    }

    private void runInSteps(BrokerCommand<?> command) {
        for (TopicPartition name :
                cluster.image().topics().index().on(command.brokerId()).all()) {
            cluster.accept(new BrokerCommand.Step(command, List.of(name)));
            checkTakeover();
        }
        cluster.accept(command);
        checkTakeover();
    }

    private void checkTakeover() {
        NodesImage nodes = cluster.image().nodes();
        for (TopicImage topic : cluster.image().topics().all()) {
            PartitionRegistration partition = topic.partition(0);
            if (partition.hasLeader()) {
                assertThat(nodes.broker(partition.leader()).fenced())
                        .as("the leader of %s is fenced", partition)
                        .isFalse();
            } else {
                assertThat(partition
                                .isr()
                                .union(partition.elr())
                                .union(partition.lastKnownElr())
                                .toList())
                        .as("the brokers that %s waits for", partition)
                        .noneMatch(nodes::isActive);
            }
        }
    }

    private int leaderless() {
        return cluster.image().topics().counts().leaderless();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFenceLeavesNothingToOverlook(boolean hasElr) {
        start(hasElr);

        runInSteps(fence(1, Set.of(1)));

        assertThat(leaderless()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFencesOfTwoLostBrokersLeaveNothingToOverlook(boolean hasElr) {
        start(hasElr);

        runInSteps(fence(1, Set.of(1, 2)));
        runInSteps(fence(2, Set.of(2)));

        assertThat(leaderless()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnfenceLeavesNothingToOverlook(boolean hasElr) {
        start(hasElr);
        cluster.accept(fence(1, Set.of(1)));

        runInSteps(cluster.heartbeat(1, false, false));

        assertThat(leaderless()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWishToBeFencedLeavesNothingToOverlook(boolean hasElr) {
        start(hasElr);

        runInSteps(cluster.heartbeat(1, true, false));

        assertThat(leaderless()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aShutdownLeavesNothingToOverlook(boolean hasElr) {
        start(hasElr);

        runInSteps(cluster.heartbeat(1, false, true));

        assertThat(leaderless()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRegistrationAfterACrashLeavesNothingToOverlook(boolean hasElr) {
        start(hasElr);
        cluster.sessions().expire(1);

        runInSteps(cluster.registration(1, new Uuid(8, 8)));

        assertThat(leaderless()).isEqualTo(2);
    }
}
