package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller suspects a broker before its session has ended, and some partitions cannot do without that broker. */
@Tag("full")
@Guarantee("false-alarms")
class SuspectedBrokerTest {
    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of()), new SplittableRandom(1));
    private final int controller;
    private final int suspect;
    private final int third;

    enum Alarm {
        PAUSE,
        REFUSED_PORT
    }

    SuspectedBrokerTest() {
        cluster.start();
        controller = cluster.operator().activeController().orElseThrow().id;
        suspect = controller % 3 + 1;
        third = suspect % 3 + 1;
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(String topic, Integer... replicas) {
        cluster.operator().createTopic(topic, List.of(replicas));
        cluster.run(1_000);
    }

    private PartitionRegistration partition(String topic) {
        return cluster.metadata().image().topics().partition(topic, 0);
    }

    private boolean isFenced() {
        return !cluster.metadata().image().nodes().isActive(suspect);
    }

    private void raise(Alarm alarm) {
        switch (alarm) {
            case PAUSE -> cluster.running(suspect).orElseThrow().pause(8_000);
            case REFUSED_PORT -> cluster.host(suspect).brokerPort.refuseWatchers();
        }
        cluster.run(12_000);
    }

    @ParameterizedTest
    @EnumSource
    void anOnlyReplicaKeepsTheLead(Alarm alarm) {
        create("single", suspect);

        raise(alarm);

        assertThat(partition("single").partitionEpoch()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void theInSyncReplicasKeepTheirMinimum(Alarm alarm) {
        create("followed", third, suspect);
        create("led", suspect, third);

        raise(alarm);

        assertThat(partition("followed").partitionEpoch()).isZero();
        assertThat(partition("led").leader()).isEqualTo(third);
        assertThat(partition("led").partitionEpoch()).isOne();
        assertThat(partition("led").isr().size()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void noUncleanElectionReplacesTheLastInSyncReplica(Alarm alarm) {
        create(ClusterClients.PLAIN, suspect, third);
        cluster.operator().configure(ClusterClients.PLAIN, "min.insync.replicas", "1");
        cluster.operator().configure(ClusterClients.PLAIN, "unclean.leader.election.enable", "true");
        cluster.network().block(third, suspect);
        cluster.runUntil(
                "the follower is behind",
                60_000,
                () -> partition(ClusterClients.PLAIN).isr().size() == 1);
        cluster.run(2_000);

        raise(alarm);

        assertThat(partition(ClusterClients.PLAIN).leaderEpoch()).isZero();
    }

    @Test
    void aLeaderOutOfReachStaysInSyncIfWritesNeedIt() {
        create("led", suspect, third);

        new LinkFaults(cluster).blockPort(suspect);
        cluster.run(LinkFaults.WRITES_WITHIN_MS);

        assertThat(partition("led").leader()).isEqualTo(third);
        assertThat(partition("led").partitionEpoch()).isOne();
    }

    @Test
    void writesKeepTheirReplicasIfAllPortsAreRefused() {
        create("idle", suspect, third, controller);

        cluster.hosts().forEach(host -> host.brokerPort.refuseWatchers());

        for (int step = 0; step < 400; step++) {
            cluster.step(10);
            assertThat(partition("idle").isr().size()).isGreaterThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOnlyReplicaDelaysNoOtherFailover(boolean isKilled) {
        create("single", suspect);
        create(ClusterClients.PLAIN, suspect, third, controller);
        create("followed", third, suspect, controller);

        if (isKilled) {
            cluster.host(suspect).kill();
        } else {
            cluster.host(suspect).losePower();
        }
        cluster.run(isKilled ? 50 : 3_200);

        assertThat(partition(ClusterClients.PLAIN).isr().toList()).containsExactly(third, controller);
        cluster.runUntil("writes go on", 2_000, cluster.clients().progress(SimulatedWriter.class));
        cluster.runUntil("the fence", isKilled ? 3_000 : 6_000, this::isFenced);
        // The leader's note about the absent replica may follow the fence at once.
        PartitionRegistration followed = partition("followed");
        assertThat(followed.partitionEpoch())
                .isEqualTo(1 + followed.absentLogs().size());
    }

    @Test
    void answersDoNotProtectABrokerWhoseDiskHangs() {
        create(ClusterClients.PLAIN, controller, suspect, third);
        cluster.operator().configure(ClusterClients.PLAIN, "flush.messages", "1");
        cluster.run(1_000);
        SimulatedProcess node = cluster.running(controller).orElseThrow();

        new SickDisks(cluster).delay(node, SimulatedDisk.Operation.FORCE, StoredFiles.ROOT, SickDisks.HANG_MS);

        cluster.runUntil(
                "another broker leads",
                8_000,
                () -> partition(ClusterClients.PLAIN).leader() != controller);
    }

    @Test
    void aBrokerThatReachesNoControllerIsFencedWhenItsSessionEnds() {
        create("idle", suspect, third, controller);

        new FalseAlarms(cluster).cutFromQuorum(suspect);
        cluster.run(8_000);

        assertThat(partition("idle").partitionEpoch()).isZero();
        cluster.runUntil("the fence", 1_500, this::isFenced);
    }
}
