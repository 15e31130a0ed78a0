package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the controller learns where a broker keeps its replicas. These brokers do not report their logs. */
final class AssignReplicasToDirsTest {
    private static final Uuid FIRST = DecidingCluster.directory(1);
    private static final Uuid SECOND = new Uuid(99, 77);

    private final DecidingCluster cluster =
            DecidingCluster.latest().withBrokers(1, 2, 3).withTopic("t", List.of(List.of(1, 2), List.of(2, 3)));

    private final Uuid topic = cluster.image().topics().topic("t").id();

    AssignReplicasToDirsTest() {
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(1)
                .brokerEpoch(epoch())
                .logDirs(List.of(FIRST, SECOND)));
    }

    private long epoch() {
        return cluster.image().nodes().broker(1).epoch();
    }

    private ErrorCode assign(Uuid directory, Uuid topicId, int partition) {
        return cluster.accept(
                        new AssignReplicasToDirs(1, epoch(), List.of(new Assignment(directory, topicId, partition))))
                .getFirst();
    }

    @Test
    void theFolderOfAReplicaIsRecorded() {
        assertThat(assign(SECOND, topic, 0)).isEqualTo(ErrorCode.NONE);

        assertThat(cluster.partition("t", 0).directories()).containsExactly(SECOND, DecidingCluster.directory(2));
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(1);
        assertThat(cluster.partition("t", 0).leaderEpoch()).isZero();
    }

    @Test
    void reportingAKnownFolderWritesNoRecord() {
        assertThat(assign(FIRST, topic, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(cluster.lastRecords()).isEmpty();
    }

    @Test
    void aReplicaInAnOfflineFolderLosesItsLeadershipAndLeavesTheIsr() {
        assertThat(assign(DirectoryIds.LOST, topic, 0)).isEqualTo(ErrorCode.NONE);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(2));
        assertThat(cluster.partition("t", 0).directoryOf(1)).isEqualTo(DirectoryIds.LOST);
    }

    @Test
    void aLeaderThatStepsAsideIsFollowedByASuccessorThatItNames() {
        cluster.withTopic("three", List.of(List.of(1, 2, 3)));

        assertThat(stepAside("three", 3)).isEqualTo(ErrorCode.NONE);

        assertThat(cluster.partition("three", 0).leader()).isEqualTo(3);
        assertThat(cluster.partition("three", 0).isr()).isEqualTo(ReplicaList.of(2, 3));
    }

    @Test
    void aLeaderStaysIfNoSuccessorThatItNamesCanLead() {
        assertThat(stepAside("t", 3)).isEqualTo(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(cluster.lastRecords()).isEmpty();
    }

    private ErrorCode stepAside(String name, int successor) {
        Uuid id = cluster.image().topics().topic(name).id();
        int partitionEpoch = cluster.partition(name, 0).partitionEpoch();
        var report = new Assignment(DirectoryIds.LOST, id, 0, partitionEpoch, ReplicaList.of(successor));
        return cluster.accept(new AssignReplicasToDirs(1, epoch(), List.of(report)))
                .getFirst();
    }

    /** After the failure of a disk, the replica begins again in another folder, with an empty log. */
    @Test
    void aReplicaRecreatedInAnotherFolderIsNoEligibleLeader() {
        cluster.setTopicConfig("t", "min.insync.replicas", "2");
        assign(DirectoryIds.LOST, topic, 0);
        assertThat(cluster.partition("t", 0).elr()).isEqualTo(ReplicaList.of(1));

        assign(SECOND, topic, 0);

        assertThat(cluster.partition("t", 0).elr()).isEqualTo(ReplicaList.EMPTY);
    }

    /** The replica has moved from the first folder to the second, which then failed. */
    @Test
    void aDelayedReportOfTheFormerFolderElectsNoReplicaThatLacksRecords() {
        cluster.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).isr(List.of(1)));
        assign(SECOND, topic, 0);
        cluster.accept(
                new BrokerHeartbeat(1, epoch(), 0, false, false, List.of(SECOND), Optional.empty(), Reach.UNTOLD));

        assign(FIRST, topic, 0);

        assertThat(cluster.partition("t", 0).hasLeader()).isFalse();
        assertThat(cluster.partition("t", 0).directoryOf(1)).isEqualTo(SECOND);
    }

    @Test
    void aNewControllerWaitsForAHeartbeatBeforeAReplicaLeavesAnOfflineFolder() {
        cluster.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).isr(List.of(1)));
        assign(SECOND, topic, 0);
        BrokerHeartbeat failure =
                new BrokerHeartbeat(1, epoch(), 0, false, false, List.of(SECOND), Optional.empty(), Reach.UNTOLD);
        cluster.accept(failure);
        cluster.sessions().changeController();

        AssignReplicasToDirs delayed = new AssignReplicasToDirs(1, epoch(), List.of(new Assignment(FIRST, topic, 0)));
        assertThat(cluster.refusalCode(delayed)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);

        cluster.accept(failure);
        assertThat(cluster.accept(delayed)).containsExactly(ErrorCode.NONE);
        assertThat(cluster.partition("t", 0).hasLeader()).isFalse();
    }

    @Test
    void anOnlyReplicaLeadsAgainIfItHadLeftTheFailedFolder() {
        cluster.withTopic("single", List.of(List.of(1)));
        Uuid single = cluster.image().topics().topic("single").id();
        assign(FIRST, single, 0);
        cluster.accept(
                new BrokerHeartbeat(1, epoch(), 0, false, false, List.of(FIRST), Optional.empty(), Reach.UNTOLD));

        assign(SECOND, single, 0);

        assertThat(cluster.partition("single", 0).leader()).isEqualTo(1);
    }

    /** Both replicas are in sync, but neither leads, as after a stop of both brokers. Replica 1 has lost its folder. */
    @Test
    void anInSyncReplicaWhoseFolderIsGoneDoesNotLead() {
        cluster.apply(
                new PartitionChangeRecord().topicId(topic).partitionId(0).leader(PartitionRegistration.NO_LEADER));
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(1)
                .brokerEpoch(epoch())
                .logDirs(List.of(SECOND)));

        assign(SECOND, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(2));
    }

    /** Replica 2 may lack some records, but replica 1 lacks all. */
    @Test
    void anotherReplicaLeadsIfTheLastLeaderReturnsWithAnEmptyLog() {
        cluster.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .leader(PartitionRegistration.NO_LEADER)
                .isr(List.of())
                .lastKnownElr(List.of(1)));
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(1)
                .brokerEpoch(epoch())
                .logDirs(List.of(SECOND)));

        assign(SECOND, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(2));
    }

    /** If the empty log led, replica 2 would delete its own records on its return. */
    @Test
    void anEmptyLogDoesNotLeadWhileTheOtherReplicaIsAway() {
        cluster.accept(cluster.heartbeat(2, true, false));
        cluster.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .leader(PartitionRegistration.NO_LEADER)
                .isr(List.of(1)));
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(1)
                .brokerEpoch(epoch())
                .logDirs(List.of(SECOND)));

        assign(SECOND, topic, 0);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);

        cluster.unfence(2);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(2));
    }

    @Test
    void theLastLeaderLeadsAgainWithARepairedLog() {
        failLogOfOnlyInSyncReplica();

        assign(FIRST, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(1);
    }

    /** The broker tells of a new log by the report of a folder that it does not have. */
    @Test
    void anotherReplicaLeadsIfAFailedLogWasReplacedByAnEmptyOne() {
        failLogOfOnlyInSyncReplica();

        assign(new Uuid(55, 66), topic, 0);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);
        assign(FIRST, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
    }

    @Test
    void anEmptyLogDoesNotLeadWhileTheLogOfTheOtherReplicaHasFailed() {
        assignAtBroker2(DirectoryIds.LOST);
        failLogOfOnlyInSyncReplica();

        assign(new Uuid(55, 66), topic, 0);
        assign(FIRST, topic, 0);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);

        assignAtBroker2(DecidingCluster.directory(2));
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
    }

    private void assignAtBroker2(Uuid directory) {
        long epochOf2 = cluster.image().nodes().broker(2).epoch();
        cluster.accept(new AssignReplicasToDirs(2, epochOf2, List.of(new Assignment(directory, topic, 0))));
    }

    private void failLogOfOnlyInSyncReplica() {
        cluster.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).isr(List.of(1)));
        assign(DirectoryIds.LOST, topic, 0);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);
    }

    /** A crash removes replica 2 from the ELR. The last known leader is elected then. */
    @Test
    void anEmptyLogIsNoLongerTheLastKnownLeaderWhileAnEligibleReplicaIsAway() {
        cluster.setTopicConfig("t", "min.insync.replicas", "2");
        cluster.accept(cluster.heartbeat(2, true, false));
        assign(new Uuid(55, 66), topic, 0);
        assertThat(cluster.partition("t", 0).lastKnownElr()).isEqualTo(ReplicaList.of(1));

        assign(SECOND, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);
        assertThat(cluster.partition("t", 0).elr()).isEqualTo(ReplicaList.of(2));
        assertThat(cluster.partition("t", 0).lastKnownElr()).isEqualTo(ReplicaList.of(2));
    }

    /** The brokers 2 and 3 are down. Broker 1 led last, and has returned with an empty log. */
    private Uuid waitForTwoReplicas() {
        cluster.withTopic("u", List.of(List.of(1, 2, 3)));
        Uuid other = cluster.image().topics().topic("u").id();
        assign(FIRST, other, 0);
        cluster.accept(cluster.heartbeat(2, true, false));
        cluster.accept(cluster.heartbeat(3, true, false));
        cluster.apply(new PartitionChangeRecord()
                .topicId(other)
                .partitionId(0)
                .leader(PartitionRegistration.NO_LEADER)
                .isr(List.of())
                .lastKnownElr(List.of(1)));
        keepOnly(SECOND, 1);
        assign(SECOND, other, 0);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);
        return other;
    }

    private void keepOnly(Uuid directory, int broker) {
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(broker)
                .brokerEpoch(cluster.image().nodes().broker(broker).epoch())
                .logDirs(List.of(directory)));
    }

    @Test
    void theFirstReplicaThatReturnsWithItsLogLeads() {
        waitForTwoReplicas();

        cluster.unfence(3);

        assertThat(cluster.partition("u", 0).leader()).isEqualTo(3);
        assertThat(cluster.partition("u", 0).lastKnownElr()).isEqualTo(ReplicaList.EMPTY);
    }

    @Test
    void aReturningReplicaDoesNotWaitForALogThatFailedEarlier() {
        cluster.withTopic("u", List.of(List.of(1, 2, 3)));
        Uuid other = cluster.image().topics().topic("u").id();
        long epochOf2 = cluster.image().nodes().broker(2).epoch();
        cluster.accept(new AssignReplicasToDirs(2, epochOf2, List.of(new Assignment(DirectoryIds.LOST, other, 0))));
        cluster.accept(cluster.heartbeat(3, true, false));
        assign(new Uuid(55, 66), other, 0);
        assign(SECOND, other, 0);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);

        cluster.unfence(3);

        assertThat(cluster.partition("u", 0).leader()).isEqualTo(3);
    }

    @Test
    void aSecondEmptyLogDoesNotEndTheWaitForTheLastReplicaWithRecords() {
        Uuid other = waitForTwoReplicas();
        Uuid replaced = new Uuid(55, 66);
        keepOnly(replaced, 2);
        cluster.unfence(2);
        long epochOf2 = cluster.image().nodes().broker(2).epoch();
        cluster.accept(new AssignReplicasToDirs(2, epochOf2, List.of(new Assignment(replaced, other, 0))));
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);
        assertThat(cluster.partition("u", 0).lastKnownElr()).isEqualTo(ReplicaList.of(3));

        cluster.unfence(3);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(3);
    }

    /** Replica 2 led last, and its broker is still opening its logs. Replica 3 may lack many records. */
    @Test
    void aReplicaWithAnEmptyLogDoesNotEndTheWaitForTheLastLeader() {
        cluster.withTopic("u", List.of(List.of(1, 2, 3)));
        Uuid other = cluster.image().topics().topic("u").id();
        assign(FIRST, other, 0);
        cluster.accept(cluster.heartbeat(2, true, false));
        cluster.apply(new PartitionChangeRecord()
                .topicId(other)
                .partitionId(0)
                .leader(PartitionRegistration.NO_LEADER)
                .isr(List.of())
                .lastKnownElr(List.of(2)));
        cluster.apply(new BrokerRegistrationChangeRecord()
                .brokerId(1)
                .brokerEpoch(epoch())
                .logDirs(List.of(SECOND)));

        assign(SECOND, other, 0);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);

        cluster.unfence(2);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(2);
    }

    /**
     * Replica 3 has fallen behind, and is the first of the replicas. Replica 2 has all committed records. Then the log
     * of the leader 1 fails, and broker 2 restarts without a clean stop.
     */
    private Uuid failLeaderAndRestartEligibleReplica() {
        cluster.withTopic("u", List.of(List.of(3, 2, 1)));
        cluster.setTopicConfig("u", "min.insync.replicas", "2");
        Uuid other = cluster.image().topics().topic("u").id();
        cluster.apply(new PartitionChangeRecord()
                .topicId(other)
                .partitionId(0)
                .leader(1)
                .isr(List.of(1))
                .eligibleLeaderReplicas(List.of(2)));
        cluster.accept(cluster.heartbeat(2, true, false));
        assign(DirectoryIds.LOST, other, 0);
        restartWithoutCleanStop(2);
        assertThat(cluster.partition("u", 0).elr()).isEqualTo(ReplicaList.of(1));
        return other;
    }

    @Test
    void aFormerEligibleReplicaWaitsForTheRepairOfTheLastLeadersLog() {
        Uuid other = failLeaderAndRestartEligibleReplica();
        restartWithoutCleanStop(1);
        assertThat(cluster.partition("u", 0).leader()).isEqualTo(PartitionRegistration.NO_LEADER);

        assign(FIRST, other, 0);

        assertThat(cluster.partition("u", 0).leader()).isEqualTo(1);
    }

    @Test
    void aFormerEligibleReplicaLeadsIfTheLastLeadersLogIsBeyondRepair() {
        Uuid other = failLeaderAndRestartEligibleReplica();
        restartWithoutCleanStop(1);

        assign(new Uuid(55, 66), other, 0);
        assign(FIRST, other, 0);

        assertThat(cluster.partition("u", 0).leader()).isEqualTo(2);
    }

    @Test
    void anUncleanElectionPrefersAFormerEligibleReplica() {
        failLeaderAndRestartEligibleReplica();

        cluster.accept(new ElectLeaders(ElectLeaders.Kind.UNCLEAN, Optional.empty()));

        assertThat(cluster.partition("u", 0).leader()).isEqualTo(2);
    }

    private void restartWithoutCleanStop(int broker) {
        cluster.accept(cluster.heartbeat(broker, true, false));
        cluster.sessions().expire(broker);
        cluster.register(broker);
        cluster.unfence(broker);
    }

    @Test
    void aReplicaThatAReassignmentAddsLeadsBeforeAnEmptyLog() {
        cluster.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).addingReplicas(List.of(2)));
        failLogOfOnlyInSyncReplica();

        assign(new Uuid(55, 66), topic, 0);
        assign(FIRST, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
    }

    /** The target may have copied nothing. The operator can still bring the old log back, or cancel. */
    @Test
    void anOnlyReplicaDoesNotWaitForTheTargetOfAReassignment() {
        cluster.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).addingReplicas(List.of(2)));
        failLogOfOnlyInSyncReplica();
        cluster.accept(cluster.heartbeat(2, true, false));

        assign(new Uuid(55, 66), topic, 0);
        assign(FIRST, topic, 0);

        assertThat(cluster.partition("t", 0).leader()).isEqualTo(1);
    }

    /** One target may have all records while the reassignment waits for the other. */
    @Test
    void anOnlyReplicaWaitsForOneOfTwoTargetsOfAReassignment() {
        cluster.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .replicas(List.of(1, 2, 3))
                .directories(List.of(FIRST, DecidingCluster.directory(2), DecidingCluster.directory(3)))
                .addingReplicas(List.of(2, 3)));
        failLogOfOnlyInSyncReplica();
        cluster.accept(cluster.heartbeat(2, true, false));
        cluster.accept(cluster.heartbeat(3, true, false));

        assign(new Uuid(55, 66), topic, 0);
        assign(FIRST, topic, 0);
        assertThat(cluster.partition("t", 0).hasLeader()).isFalse();

        cluster.unfence(2);
        assertThat(cluster.partition("t", 0).leader()).isEqualTo(2);
    }

    @Test
    void unknownPartitionsAndThoseOfOtherBrokersAreRefused() {
        assertThat(assign(SECOND, new Uuid(4, 4), 0)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID);
        assertThat(assign(SECOND, topic, 7)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(assign(SECOND, topic, 1)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(cluster.lastRecords()).isEmpty();
    }

    @Test
    void anOldBrokerEpochAndAnOldMetadataVersionAreRefused() {
        assertThat(cluster.refusalCode(new AssignReplicasToDirs(1, epoch() - 1, List.of())))
                .isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(DecidingCluster.at(16, false).refusalCode(new AssignReplicasToDirs(1, 0, List.of())))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}
