package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.token.CreateDelegationToken;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One node's clock is wrong. Nothing expires early, and retention goes on. */
@Tag("full")
class WrongClockTest {
    /** The checks of the cluster allow retention in this topic. */
    private static final String STAMPED = TieredPlan.TOPIC;

    private static final String TOKENS = """
            delegation.token.secret.key=secret
            delegation.token.expiry.check.interval.ms=300
            """;

    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(ClusterPlan.Trait.COORDINATORS), id -> TOKENS),
            new SplittableRandom(1));

    enum Fault {
        JUMP,
        JUMP_OF_THE_CONTROLLER,
        DRIFT,
        START,
        START_OF_ALL
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"JUMP", "START_OF_ALL"})
    @Guarantee("wrong-clock")
    void recordsAndProducersOutlastAClockThatIsAhead(Fault fault) {
        cluster.found();
        cluster.run(500);
        int controller = cluster.operator().activeController().orElseThrow().id;
        SimulatedHost host = cluster.host(fault == Fault.JUMP_OF_THE_CONTROLLER ? controller : controller % 3 + 1);
        if (fault == Fault.DRIFT) {
            host.clock.beginToDrift();
        } else {
            host.clock.setOffBy(HostClock.YEAR_MS);
        }
        if (fault == Fault.START || fault == Fault.START_OF_ALL) {
            (fault == Fault.START ? List.of(host) : cluster.hosts()).forEach(SimulatedHost::kill);
            cluster.hosts().forEach(SimulatedHost::start);
        }

        cluster.runUntil("the finding", 15_000, () -> isDoubted(host));
        cluster.clients().stopWriting();
        cluster.run(2_000);

        assertThat(cluster.hosts()).filteredOn(this::isDoubted).containsExactly(host);
        assertThat(host.process().orElseThrow().conditions()).anyMatch(line -> line.contains("ahead of that of other"));
        for (PartitionId id : cluster.create(ClusterClients.PLAIN, 2)) {
            assertThat(log(host, id).logStartOffset()).isZero();
            assertThat(log(host, id).producers().producers()).isNotEmpty();
        }
        host.clock.setOffBy(0);
        cluster.runUntil("the end of the finding", 3_000, () -> !isDoubted(host));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(
            names = {"JUMP", "START_OF_ALL"},
            mode = EnumSource.Mode.EXCLUDE)
    void recordsAndProducersOutlastTheOtherFaultsOfAClock(Fault fault) {
        recordsAndProducersOutlastAClockThatIsAhead(fault);
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state"})
    void aCoordinatorWhoseClockIsAheadRemovesNothing(String topic) {
        cluster.found();
        cluster.run(2_000);
        cluster.clients().stopWriting();
        cluster.run(4_000);
        PartitionId id = cluster.create(topic, 1).getFirst();
        long endOffset = log(leaderOf(id), id).logEndOffset();

        leaderOf(id).clock.setOffBy(HostClock.YEAR_MS);
        cluster.run(1_000);

        assertThat(log(leaderOf(id), id).logEndOffset()).isPositive().isEqualTo(endOffset);
    }

    @Test
    void aLeaderWhoseClockIsBehindStampsNoRecordsAsExpired() {
        PartitionId id = stampedTopic(HostClock.BEHIND_MS / 2);
        leaderOf(id).clock.setOffBy(-HostClock.BEHIND_MS);

        write(id, 2_000);

        for (SimulatedHost host : cluster.hosts()) {
            assertThat(log(host, id).logEndOffset()).isPositive();
            assertThat(log(host, id).logStartOffset()).isZero();
        }
    }

    @Test
    void retentionGoesOnAtALeaderWhoseClockIsAhead() {
        PartitionId id = stampedTopic(3_000);
        SimulatedHost leader = leaderOf(id);
        leader.clock.setOffBy(HostClock.YEAR_MS);

        write(id, 2_000);
        assertThat(log(leader, id).logStartOffset()).isZero();
        cluster.run(4_000);

        assertThat(log(leader, id).logStartOffset())
                .isPositive()
                .isEqualTo(log(leader, id).logEndOffset());
    }

    @Test
    void aControllerWhoseClockIsAheadRemovesOnlyExpiredTokens() {
        cluster.start();
        cluster.run(2_000);
        cluster.operator().submit(new CreateDelegationToken("User:brief", "User:brief", List.of(), 1_000));
        cluster.operator().submit(new CreateDelegationToken("User:lasting", "User:lasting", List.of(), -1));
        cluster.run(200);
        SimulatedProcess controller = cluster.operator().activeController().orElseThrow();

        controller.host.clock.setOffBy(HostClock.YEAR_MS);
        cluster.run(2_000);

        assertThat(controller.image().security().tokens().values())
                .extracting(DelegationToken::owner)
                .containsExactly("User:lasting");
    }

    @ParameterizedTest
    @ValueSource(longs = {8 * 3_600_000, -600_000})
    void aJumpOfAllClocksStopsNoClient(long byMs) {
        cluster.found();
        cluster.run(2_000);
        List<PartitionRegistration> before = new FalseAlarms(cluster).partitions();

        cluster.hosts().forEach(host -> host.clock.setOffBy(byMs));

        for (int second = 0; second < 3; second++) {
            BooleanSupplier progress = cluster.clients().progress(SimulatedClient.class);
            cluster.run(1_000);
            assertThat(progress.getAsBoolean()).isTrue();
            assertThat(cluster.hosts()).noneMatch(this::isDoubted);
        }
        assertThat(new FalseAlarms(cluster).partitions()).isEqualTo(before);
    }

    @Test
    void aLongPauseIsNoWrongClock() {
        cluster.start();
        cluster.running(1).orElseThrow().pause(70_000);

        for (int second = 0; second < 85; second++) {
            cluster.step(1_000);
            assertThat(cluster.hosts()).noneMatch(this::isDoubted);
        }
    }

    private PartitionId stampedTopic(long retentionMs) {
        cluster.start();
        cluster.run(2_000);
        Map<String, String> configs = Map.of(
                "message.timestamp.type", "LogAppendTime",
                "retention.ms", Long.toString(retentionMs),
                "internal.segment.bytes", "1500");
        cluster.operator().createTopic(STAMPED, 1, 3, configs);
        cluster.run(500);
        return cluster.create(STAMPED, 1).getFirst();
    }

    private void write(PartitionId id, long ms) {
        SimulatedWriter writer = new SimulatedWriter(cluster, id);
        for (long spentMs = 0; spentMs < ms; spentMs += 20) {
            writer.step();
            cluster.step(20);
        }
    }

    private SimulatedHost leaderOf(PartitionId id) {
        return cluster.host(cluster.metadata().of(id).leader());
    }

    private static PartitionLog log(SimulatedHost host, PartitionId id) {
        return host.process().orElseThrow().partition(id).log();
    }

    private boolean isDoubted(SimulatedHost host) {
        return host.process().orElseThrow().shows("clock_doubted");
    }
}
