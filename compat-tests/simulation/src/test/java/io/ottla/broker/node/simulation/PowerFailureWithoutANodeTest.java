package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes 1 and 2 lose power while node 3 is away. The partition waits only if node 3 may have more records. */
@Tag("long")
@Guarantee("absent-replica")
class PowerFailureWithoutANodeTest {
    private static final int LONG_WAIT_MS = 400_000;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @BeforeEach
    void fill() {
        cluster.log().expectFindings();
        partition.fill(4);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void anIdleLogIsEnoughAfterTwoPowerFailures() {
        killThirdAndSettle();
        failPower(1, 2);
        failPower(1, 2);

        awaitLeaderWith(4);
    }

    /** Kafka elects the last leader in each case, and loses nothing that node 3 has. */
    @ParameterizedTest
    @EnumSource
    void theOthersServeAgain(Absence absence) {
        leave(absence);
        partition.fill(2);
        cluster.host(3).kill();
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    enum Absence {
        STOPPED,
        FROZEN,
        CUT_OFF,
        CUT_OFF_FROM_BROKERS,
        FULL_DISK,
        FAILED_DIRECTORY,
        UNREGISTERED,
        BACK_FOR_A_MOMENT,
        REGISTERED_BUT_NEVER_ACTIVE
    }

    private void leave(Absence absence) {
        switch (absence) {
            case STOPPED -> partition.node(3).stop();
            case FROZEN -> partition.node(3).pause(LONG_WAIT_MS);
            case CUT_OFF -> cluster.network().separate(List.of(3, -3), List.of(1, -1, 2, -2));
            case CUT_OFF_FROM_BROKERS -> cluster.network().separate(List.of(3), List.of(1, 2));
            case FULL_DISK -> cluster.host(3).disk().leaveRoomFor(0);
            case FAILED_DIRECTORY -> failDirectoryOfThird();
            case UNREGISTERED -> {
                killThirdAndSettle();
                cluster.operator().unregister(3);
            }
            case BACK_FOR_A_MOMENT -> {
                killThirdAndSettle();
                partition.fill(1);
                partition.start(3);
                partition.awaitSound();
                cluster.host(3).kill();
            }
            case REGISTERED_BUT_NEVER_ACTIVE -> {
                killThirdAndSettle();
                registerThird();
            }
        }
        cluster.run(1_000);
        partition.fill(1);
        partition.await("node 3 is out of sync", () -> !partition.state().isr().contains(3));
        cluster.run(35_000);
    }

    private void failDirectoryOfThird() {
        cluster.host(3).failDir(partition.log(3).folder().getParent());
    }

    /** Registers node 3, as a start does that crashes before it is unfenced. */
    private void registerThird() {
        cluster.run(10_000);
        BrokerRegistration old = cluster.metadata().image().nodes().broker(3);
        cluster.operator()
                .submit(new RegisterBroker(
                        3,
                        ClusterPlan.CLUSTER_ID,
                        new Uuid(3, 3),
                        List.copyOf(old.listeners().values()),
                        old.features(),
                        old.rack(),
                        old.directories(),
                        OptionalLong.empty()));
        partition.await(
                "node 3 is registered",
                () -> cluster.metadata().image().nodes().broker(3).epoch() > old.epoch());
    }

    @Test
    void aRunningBrokerIsNotAwaitedForItsFailedDirectory() {
        leave(Absence.FAILED_DIRECTORY);
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void theNoteOutlastsRestartsAndChangesOfLeaderAndController() {
        killThirdAndSettle();
        for (int node : List.of(1, 2)) {
            cluster.host(node).kill();
            partition.start(node);
            partition.await("both are in sync", this::areBothInSync);
            partition.fill(1);
        }
        cluster.operator().prefer(partition.id(), 2);
        partition.await("node 2 leads", () -> partition.state().leader() == 2);
        partition.fill(1);
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 600, 1_500})
    void aSecondPowerFailureFollowsTheElection(int afterMs) {
        killThirdAndSettle();
        partition.fill(2);
        failPower(1, 2);
        awaitLeaderWith(4);
        partition.fill(2);
        cluster.run(afterMs);
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void aFollowerHasTheRecordsThatTheLeaderLosesWithItsLog() {
        killThirdAndSettle();
        partition.segments(2).forEach(partition.files(2)::writeBack);
        Path log = partition.log(1).folder();
        cluster.host(2).losePower();
        cluster.host(1).losePower(files -> files.delete(log));
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void aTopicIsCreatedWhileTheNodeIsAway() {
        killThirdAndSettle();
        partition.create(ScriptedPartition.ALL);
        cluster.run(AbsentNode.SETTLES_MS);
        failPower(1, 2);
        awaitLeaderWith(0);
    }

    @Test
    void theAbsentNodeIsAddedByAReassignment() {
        partition.create(List.of(1, 2));
        partition.fill(4);
        killThirdAndSettle();
        cluster.operator().reassign(partition.id(), List.of(2, 1, 3));
        cluster.run(AbsentNode.SETTLES_MS);
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void retentionDeletesAllThatTheAbsentNodeHas() {
        killThirdAndSettle();
        partition.configure("retention.bytes", "1");
        partition.fill(7);
        partition.await("the records are deleted", () -> partition.log(2).logStartOffset() > 4);
        failPower(1, 2);
        awaitLeaderWith(0);
    }

    @Test
    void compactionReplacesTheLastRecordOfTheAbsentNode() {
        replaceLastRecordOfNote();
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void twoOfFiveNodesAreAway() {
        cluster.grow();
        cluster.grow();
        partition.await(
                "five brokers",
                () -> cluster.metadata().image().nodes().isActive(4)
                        && cluster.metadata().image().nodes().isActive(5));
        partition.create(List.of(4, 1, 2, 3, 5));
        partition.fill(4);
        cluster.host(4).kill();
        killThirdAndSettle();
        partition.fill(2);
        failPower(1, 2, 5);
        awaitLeaderWith(4);
    }

    @Test
    void theDisksAreFullWhenTheNoteIsDue() {
        List.of(1, 2).forEach(node -> cluster.host(node).disk().leaveRoomFor(2_000));
        killThirdAndSettle();
        failPower(1, 2);
        awaitLeaderWith(4);
    }

    @Test
    void oneOfTwoReplicasIsEnough() {
        partition.create(List.of(1, 3));
        partition.configure("min.insync.replicas", "1");
        partition.fill(4);
        killThirdAndSettle();
        partition.fill(1);
        failPower(1);

        awaitLeaderWith(4);
    }

    @Test
    void logsThatEndBeforeTheAbsentOneWait() {
        killThirdAndSettle();
        cluster.hosts().forEach(SimulatedHost::kill);
        new LostEnds(cluster).cut(partition.id(), 3, List.of(cluster.host(1), cluster.host(2)));
        failPower(1, 2);
        cluster.run(LONG_WAIT_MS);
        assertThat(partition.state().hasLeader()).isFalse();

        partition.start(3);
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSize(4);
    }

    /** Node 3 gets two more records, which the others lose. */
    @Test
    void aNodeThatHasCopiedAgainIsAwaited() {
        killThirdAndSettle();
        partition.fill(2);
        partition.start(3);
        partition.await("node 3 has copied them", () -> partition.offsets(3).size() == 6);
        cluster.hosts().forEach(SimulatedHost::kill);
        new LostEnds(cluster).cut(partition.id(), 4, List.of(cluster.host(1), cluster.host(2)));
        failPower(1, 2);
        cluster.run(LONG_WAIT_MS);
        assertThat(partition.state().hasLeader()).isFalse();

        partition.start(3);
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSize(6);
    }

    /** The node can never reach the end of its note, since the records before that end are gone. */
    @Test
    void aNodeCatchesUpOverAGapAtItsNote() {
        replaceLastRecordOfNote();
        partition.start(3);
        partition.awaitSound();
        assertThat(partition.offsets(3)).hasSize(12);
    }

    @Test
    void aFencedNodeCopiesNothing() {
        cluster.network().separate(List.of(3, -3), List.of(-1, -2));
        cluster.network().separate(List.of(3), List.of(-3));
        partition.await("node 3 is fenced", () -> !isThirdActive());
        cluster.run(AbsentNode.SETTLES_MS);
        partition.fill(1);
        cluster.run(AbsentNode.SETTLES_MS);

        assertThat(partition.offsets(3)).hasSize(4);
    }

    private void replaceLastRecordOfNote() {
        cluster.host(3).kill();
        partition.append(partition.batch("replaced"));
        killThirdAndSettle();
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.append(partition.batch("replaced"));
        partition.fill(7);
        partition.await("the record is replaced", () -> !partition.offsets(1).contains(4L));
    }

    private void killThirdAndSettle() {
        cluster.host(3).kill();
        partition.await("node 3 is fenced", () -> !isThirdActive());
        cluster.run(AbsentNode.SETTLES_MS);
    }

    private boolean isThirdActive() {
        return cluster.metadata().image().nodes().isActive(3);
    }

    private void failPower(Integer... nodes) {
        List.of(nodes).forEach(node -> cluster.host(node).losePower());
        List.of(nodes).forEach(node -> cluster.host(node).start());
        List.of(nodes).forEach(partition::start);
    }

    private boolean areBothInSync() {
        return Stream.of(1, 2)
                .allMatch(node -> partition.state().isr().contains(node)
                        && partition
                                .node(node)
                                .partition(partition.id())
                                .leadership()
                                .inSync());
    }

    private void awaitLeaderWith(int records) {
        cluster.run(1_000);
        cluster.runUntil(
                "a node leads",
                AbsentNode.SERVES_WITHIN_MS,
                () -> partition.state().hasLeader());
        assertThat(partition.offsets(partition.state().leader())).hasSizeGreaterThanOrEqualTo(records);
    }
}
