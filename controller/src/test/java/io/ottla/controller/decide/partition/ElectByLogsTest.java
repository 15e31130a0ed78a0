package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.FenceStaleBroker;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.Logs;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the way from the crash of brokers, over their reports, to a new leader. */
final class ElectByLogsTest {
    private static final int NOBODY = PartitionRegistration.NO_LEADER;
    private static final ElectLeaders BY_OPERATOR = new ElectLeaders(ElectLeaders.Kind.UNCLEAN, Optional.empty());

    private DecidingCluster cluster = withTopic(DecidingCluster.latest());

    private static DecidingCluster withTopic(DecidingCluster empty) {
        DecidingCluster cluster = empty.healing(true).withBrokers(1, 2, 3).withTopic("t", List.of(List.of(1, 2, 3)));
        cluster.setTopicConfig("t", "min.insync.replicas", "2");
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLongestLogLeadsInPlaceOfTheLastKnownLeader(boolean hasElr) {
        cluster = withTopic(DecidingCluster.at(MetadataVersion.HIGHEST, hasElr));
        crash(1, 2, 3);
        report(3, "0?");
        report(1, "00?");
        assertThat(elect()).extracting(ElectByLogs.Waiting::awaited).containsExactly(ReplicaList.of(2));
        report(2, "000?");

        assertThat(leaderAfter(0)).isEqualTo(2);
        assertThat(partition().isr()).isEqualTo(ReplicaList.of(2));
        assertThat(partition().lastKnownElr()).isEqualTo(ReplicaList.EMPTY);
        assertThat(partition().leaderRecoveryState()).isEqualTo(LeaderRecoveryState.RECOVERING);
    }

    @Test
    void twoWholeLogsGoOnCleanlyWithoutADeadEligibleReplica() {
        crashAllAndLose3("00", "00");
        assertThat(partition().elr()).isEqualTo(ReplicaList.of(3));

        assertThat(leaderAfter(9_999)).isEqualTo(NOBODY);
        assertThat(leaderAfter(1)).isEqualTo(1);
        assertThat(partition().elr()).isEqualTo(ReplicaList.EMPTY);
        assertThat(partition().leaderRecoveryState()).isEqualTo(LeaderRecoveryState.RECOVERED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaWithoutANoteIsAwaitedAlsoDuringAnUpgrade(boolean isUpgraded) {
        lose(3);
        cluster.notingAbsentLogs(isUpgraded);
        crash(1, 2);
        report(1, "0!");
        report(2, "00!");

        assertThat(leaderAfter(3_600_000)).isEqualTo(NOBODY);
        crash(3);
        report(1, "0!");
        report(2, "00!");
        report(3, "000");
        assertThat(leaderAfter(0)).isEqualTo(3);
    }

    @Test
    void aBrokerThatOpensItsLogsIsAwaited() {
        crash(1, 2, 3);
        cluster.accept(cluster.heartbeat(3, true, false));
        report(1, "0");
        report(2, "0");

        assertThat(leaderAfter(20_000)).isEqualTo(NOBODY);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, -1"})
    void whereOneCopyIsEnoughOnlyAnUnheardBrokerIsGivenUp(boolean isUnheard, int leader) {
        cluster.setTopicConfig("t", "min.insync.replicas", "1");
        changeController();
        if (!isUnheard) {
            cluster.unfence(3);
        }
        crashAllAndLose3("00", "00");

        assertThat(leaderAfter(10_000)).isEqualTo(leader);
    }

    /** It may have learned that it is alone in sync, and have committed records since. */
    @Test
    void anUnheardBrokerThatHasGotMetadataIsAwaited() {
        cluster.setTopicConfig("t", "min.insync.replicas", "1");
        changeController();
        cluster.sessions().noteFetchOf(3);
        crashAllAndLose3("00", "00");

        assertThat(leaderAfter(1_000_000)).isEqualTo(NOBODY);
    }

    @Test
    void aBrokerThatLedAloneUnderAnEarlierControllerIsAwaited() {
        cluster.setTopicConfig("t", "min.insync.replicas", "1");
        crash(1, 2);
        changeController();
        crashAllAndLose3("00", "00");

        assertThat(leaderAfter(1_000_000)).isEqualTo(NOBODY);
    }

    /** The target has never been in sync. Still, it may have copied the records that the others have lost. */
    @Test
    void theOnlyTargetOfAReassignmentIsAwaited() {
        lose(1);
        cluster.apply(new PartitionChangeRecord()
                .topicId(id().topicId())
                .partitionId(0)
                .addingReplicas(List.of(1)));
        crash(2, 3);
        report(2, "0?");
        report(3, "00?");
        assertThat(leaderAfter(30_000)).isEqualTo(NOBODY);

        crash(1);
        report(1, "000?");

        assertThat(leaderAfter(0)).isEqualTo(1);
    }

    @Test
    void aReportEndsWithTheRestartOfItsBroker() {
        crash(1, 2, 3);
        ReportLogs before = report(1, "000");
        crash(1);
        report(2, "00");
        report(3, "00");

        assertThat(cluster.refusalCode(before)).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(leaderAfter(0)).isEqualTo(NOBODY);
    }

    @Test
    void aReportEndsWhenItsReplicaGoesOffline() {
        crash(1, 2, 3);
        ReportLogs before = report(1, "000");
        assign(1, DirectoryIds.LOST);
        assign(1, DecidingCluster.directory(1));
        report(2, "00");
        report(3, "00");
        assertThat(leaderAfter(0)).isEqualTo(NOBODY);

        report(1, "!");
        cluster.accept(before);
        assertThat(leaderAfter(0)).isEqualTo(2);
    }

    @Test
    void anEligibleReplicaThatSteppedAsideLeadsOnItsReturn() {
        List.of(1, 2, 3).forEach(broker -> assign(broker, DirectoryIds.LOST));
        assign(2, DecidingCluster.directory(2));

        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void anEligibleReplicaWhoseFolderIsGoneNeedsAReport() {
        List.of(1, 2, 3).forEach(broker -> assign(broker, new Uuid(55, broker)));
        assign(3, DecidingCluster.directory(3));

        assertThat(partition().leader()).isEqualTo(NOBODY);
        assertThat(partition().elr()).isEqualTo(ReplicaList.of(2));
    }

    @Test
    void theOperatorsElectionWaitsForTheRunningReplicasAndTakesTheBest() {
        crash(1, 2);
        lose(3);
        report(1, "0?");
        assertThat(cluster.refusalCode(BY_OPERATOR)).isEqualTo(ErrorCode.NOT_CONTROLLER);
        report(2, "00?");

        assertThat(cluster.accept(BY_OPERATOR)
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .error())
                .isEmpty();
        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void theOperatorsElectionFailsAtOnceIfNoReplicaRuns() {
        List.of(1, 2, 3).forEach(this::lose);

        assertThat(cluster.accept(BY_OPERATOR)
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .error()
                        .map(ApiError::code))
                .contains(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
    }

    @Test
    void aTopicThatAllowsUncleanElectionsTakesTheBestRunningReplica() {
        cluster.setTopicConfig("t", "unclean.leader.election.enable", "true");
        crashAllAndLose3("0?", "00?");

        assertThat(leaderAfter(0)).isEqualTo(2);
    }

    @Test
    void theLastKnownLeaderReturnsIfOneBrokerDoesNotReport() {
        crash(1, 2, 3);
        cluster.healing(false);
        crash(1);

        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void aChangeOfTheClockDoesNotShortenAWait() {
        crashAllAndLose3("00", "00");
        cluster.sessions().logs().clockWasSet(3_600_000);

        assertThat(leaderAfter(3_600_000)).isEqualTo(NOBODY);
    }

    @Test
    void theReportsAreForgottenAfterTheElection() {
        crashAllAndLose3("00", "00");
        assertThat(leaderAfter(10_000)).isEqualTo(1);
        elect();

        assertThat(cluster.sessions().logs().partitionCount()).isZero();
    }

    private void changeController() {
        cluster.sessions().changeController();
        cluster.sessions().logs().takeOver(cluster.image().topics());
    }

    private void crashAllAndLose3(String logOf1, String logOf2) {
        crash(1, 2);
        lose(3);
        report(1, logOf1);
        report(2, logOf2);
    }

    /** Restarts the brokers without a clean stop. */
    private void crash(int... brokers) {
        Arrays.stream(brokers).forEach(cluster.sessions()::expire);
        cluster.withBrokers(brokers);
    }

    private void lose(int broker) {
        cluster.sessions().expire(broker);
        cluster.accept(new FenceStaleBroker(broker, epochOf(broker)));
    }

    private void assign(int broker, Uuid directory) {
        var assignment = new AssignReplicasToDirs.Assignment(directory, id().topicId(), 0);
        cluster.accept(new AssignReplicasToDirs(broker, epochOf(broker), List.of(assignment)));
    }

    private ReportLogs report(int broker, String log) {
        LogReport report = new LogReport(id(), partition().partitionEpoch(), Logs.of(broker, log));
        ReportLogs command = new ReportLogs(broker, epochOf(broker), List.of(report));
        cluster.accept(command);
        return command;
    }

    private List<ElectByLogs.Waiting> elect() {
        ReportedLogs logs = cluster.sessions().logs();
        logs.makeAllDue();
        return cluster.accept(new ElectByLogs(logs.takeDue(10, cluster.image())));
    }

    private int leaderAfter(long waitMs) {
        cluster.sessions().nowMs += waitMs;
        elect();
        return partition().leader();
    }

    private long epochOf(int broker) {
        return cluster.image().nodes().broker(broker).epoch();
    }

    private PartitionId id() {
        return new PartitionId(cluster.image().topics().topic("t").id(), 0);
    }

    private PartitionRegistration partition() {
        return cluster.partition("t", 0);
    }
}
