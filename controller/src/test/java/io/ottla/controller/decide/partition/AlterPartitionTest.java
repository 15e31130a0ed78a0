package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.Reach;
import io.ottla.controller.decide.partition.AlterPartition.Altered;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Outcome;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.decide.partition.AlterPartition.Refused;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests AlterPartition: a partition's leader proposes new in-sync replicas, and the controller decides. */
final class AlterPartitionTest {
    private final DecidingCluster cluster =
            DecidingCluster.latest().withBrokers(1, 2, 3, 4).withTopic("t", List.of(List.of(1, 2, 3)));

    private final Uuid topic = cluster.image().topics().topic("t").id();

    private Outcome propose(Proposal... proposals) {
        return cluster.accept(new AlterPartition(1, epoch(1), List.of(proposals)))
                .getLast();
    }

    private long epoch(int broker) {
        return cluster.image().nodes().broker(broker).epoch();
    }

    private Proposal isr(Integer... members) {
        return isr(members(members));
    }

    private Proposal isr(List<Member> members) {
        PartitionRegistration now = cluster.partition("t", 0);
        return new Proposal(
                topic, 0, now.leaderEpoch(), now.partitionEpoch(), members, now.leaderRecoveryState(), List.of());
    }

    private List<Member> members(Integer... ids) {
        List<Member> members = new ArrayList<>();
        for (int id : ids) {
            members.add(new Member(id, epoch(id)));
        }
        return members;
    }

    private void set(PartitionChangeRecord change) {
        cluster.apply(change.topicId(topic).partitionId(0));
    }

    @Test
    void aLeaderShrinksAndGrowsItsIsr() {
        assertThat(propose(isr(1, 2)))
                .isEqualTo(new Altered(1, 0, ReplicaList.of(1, 2), LeaderRecoveryState.RECOVERED, 1));
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(1, 2));

        assertThat(propose(isr(1, 2, 3)))
                .isEqualTo(new Altered(1, 0, ReplicaList.of(1, 2, 3), LeaderRecoveryState.RECOVERED, 2));
        assertThat(cluster.partition("t", 0).partitionEpoch()).isEqualTo(2);
    }

    /** The replica would count as a second copy of the records, although it cannot lead. */
    @Test
    void aProposalFromBeforeTheFailureOfTheNewMembersFolderIsRefused() {
        propose(isr(1, 2));
        Proposal delayed = isr(1, 2, 3);
        List<Uuid> failed = List.of(DecidingCluster.directory(3));
        cluster.accept(new BrokerHeartbeat(3, epoch(3), 0, false, false, failed, Optional.empty(), Reach.UNTOLD));

        assertThat(propose(delayed)).isEqualTo(new Refused(ErrorCode.INVALID_UPDATE_VERSION));
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(1, 2));
    }

    @Test
    void anUnchangedIsrKeepsThePartitionEpoch() {
        assertThat(propose(isr(1, 2, 3)))
                .isEqualTo(new Altered(1, 0, ReplicaList.of(1, 2, 3), LeaderRecoveryState.RECOVERED, 0));
        assertThat(cluster.lastRecords()).isEmpty();
    }

    @Test
    void aStaleBrokerEpochIsRefusedForAllPartitions() {
        assertThat(cluster.refusalCode(new AlterPartition(1, epoch(1) - 1, List.of(isr(1)))))
                .isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
        assertThat(cluster.refusalCode(new AlterPartition(9, 0, List.of(isr(1)))))
                .isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
    }

    /** The partition has leader epoch 5 and partition epoch 5. */
    @ParameterizedTest(name = "leader epoch {0}, partition epoch {1}: {2}")
    @CsvSource({
        "6, 5, NOT_CONTROLLER",
        "5, 6, NOT_CONTROLLER",
        "4, 6, NOT_CONTROLLER",
        "4, 5, FENCED_LEADER_EPOCH",
        "4, 4, FENCED_LEADER_EPOCH",
        "5, 4, INVALID_UPDATE_VERSION"
    })
    void epochsAreCompared(int leaderEpoch, int partitionEpoch, ErrorCode expected) {
        for (int round = 0; round < 5; round++) {
            set(new PartitionChangeRecord().leader(1));
        }

        Proposal proposal = new Proposal(
                topic, 0, leaderEpoch, partitionEpoch, members(1, 2), LeaderRecoveryState.RECOVERED, List.of());

        assertThat(propose(proposal)).isEqualTo(new Refused(expected));
        assertThat(cluster.lastRecords()).isEmpty();
    }

    @Test
    void onlyTheLeaderMayProposeAnIsr() {
        AlterPartition fromFollower = new AlterPartition(2, epoch(2), List.of(isr(1, 2)));

        assertThat(cluster.accept(fromFollower)).containsExactly(new Refused(ErrorCode.INVALID_REQUEST));
    }

    @Test
    void unknownTopicsAndPartitionsAreRefused() {
        List<Member> isr = members(1);

        assertThat(propose(new Proposal(new Uuid(4, 4), 0, 0, 0, isr, LeaderRecoveryState.RECOVERED, List.of())))
                .isEqualTo(new Refused(ErrorCode.UNKNOWN_TOPIC_ID));
        assertThat(propose(new Proposal(topic, 7, 0, 0, isr, LeaderRecoveryState.RECOVERED, List.of())))
                .isEqualTo(new Refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    }

    @Test
    void anIsrMustConsistOfDifferentReplicasAndIncludeTheLeader() {
        Refused invalid = new Refused(ErrorCode.INVALID_REQUEST);

        assertThat(propose(isr())).isEqualTo(invalid);
        assertThat(propose(isr(2, 3))).isEqualTo(invalid);
        assertThat(propose(isr(1, 4))).isEqualTo(invalid);
        assertThat(propose(isr(1, 1))).isEqualTo(invalid);
    }

    @Test
    void theSecondProposalForAPartitionIsInvalid() {
        assertThat(cluster.accept(new AlterPartition(1, epoch(1), List.of(isr(1, 2), isr(1)))))
                .containsExactly(
                        new Altered(1, 0, ReplicaList.of(1, 2), LeaderRecoveryState.RECOVERED, 1),
                        new Refused(ErrorCode.INVALID_REQUEST));
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(1, 2));
    }

    @Test
    void fencedLeavingAndRestartedReplicasAreIneligible() {
        propose(isr(1));
        Refused ineligible = new Refused(ErrorCode.INELIGIBLE_REPLICA);
        List<Member> beforeRestart = members(1, 2);

        cluster.sessions().expire(2);
        cluster.register(2);
        assertThat(propose(isr(1, 2))).as("registered, but fenced").isEqualTo(ineligible);
        cluster.unfence(2);
        assertThat(propose(isr(beforeRestart))).as("restarted since its fetch").isEqualTo(ineligible);

        cluster.withTopic("other", List.of(List.of(3)));
        cluster.accept(cluster.heartbeat(3, false, true));
        assertThat(cluster.image().nodes().broker(3).inControlledShutdown()).isTrue();
        assertThat(propose(isr(1, 3))).as("shutting down").isEqualTo(ineligible);

        assertThat(propose(isr(1, 2))).isInstanceOf(Altered.class);
    }

    /**
     * A proposal to add a replica may arrive twice. After a refusal, the leader commits records without this replica.
     * If the second copy then added the replica to the ISR, an election could lose these records.
     */
    @Test
    void aDelayedCopyOfARefusedProposalIsRefused() {
        propose(isr(1));
        cluster.sessions().expire(2);
        cluster.register(2);
        Proposal attempt = isr(1, 2);
        assertThat(propose(attempt)).isEqualTo(new Refused(ErrorCode.INELIGIBLE_REPLICA));
        cluster.unfence(2);

        assertThat(propose(attempt)).isEqualTo(new Refused(ErrorCode.INVALID_UPDATE_VERSION));
        assertThat(cluster.partition("t", 0).isr()).isEqualTo(ReplicaList.of(1));
    }

    @Test
    void aBrokerEpochOfMinusOneIsNotChecked() {
        PartitionRegistration now = cluster.partition("t", 0);
        List<Member> isr = List.of(new Member(1, Member.ANY_EPOCH), new Member(2, Member.ANY_EPOCH));

        assertThat(propose(new Proposal(
                        topic,
                        0,
                        now.leaderEpoch(),
                        now.partitionEpoch(),
                        isr,
                        LeaderRecoveryState.RECOVERED,
                        List.of())))
                .isInstanceOf(Altered.class);
    }

    @Test
    void aRecoveringLeaderStaysAloneUntilItHasRecovered() {
        Refused invalid = new Refused(ErrorCode.INVALID_REQUEST);
        Proposal toRecovering = new Proposal(topic, 0, 0, 0, members(1), LeaderRecoveryState.RECOVERING, List.of());
        assertThat(propose(toRecovering)).isEqualTo(invalid);

        set(new PartitionChangeRecord().isr(List.of(1)).leaderRecoveryState(LeaderRecoveryState.RECOVERING.code()));
        assertThat(propose(isr(1, 2))).isEqualTo(invalid);

        Proposal recovered = new Proposal(topic, 0, 0, 1, members(1, 2), LeaderRecoveryState.RECOVERED, List.of());
        assertThat(propose(recovered))
                .isEqualTo(new Altered(1, 0, ReplicaList.of(1, 2), LeaderRecoveryState.RECOVERED, 2));
    }

    @Test
    void anIsrThatEndsAReassignmentMayEndTheLeadershipToo() {
        set(new PartitionChangeRecord()
                .replicas(List.of(2, 3, 4, 1))
                .directories(List.of(
                        DecidingCluster.directory(2),
                        DecidingCluster.directory(3),
                        DecidingCluster.directory(4),
                        DecidingCluster.directory(1)))
                .addingReplicas(List.of(4))
                .removingReplicas(List.of(1)));

        assertThat(propose(isr(1, 2, 3, 4))).isEqualTo(new Refused(ErrorCode.NEW_LEADER_ELECTED));

        PartitionRegistration after = cluster.partition("t", 0);
        assertThat(after.replicas()).isEqualTo(ReplicaList.of(2, 3, 4));
        assertThat(after.isr()).isEqualTo(ReplicaList.of(2, 3, 4));
        assertThat(after.leader()).isEqualTo(2);
        assertThat(after.leaderEpoch()).isEqualTo(1);
        assertThat(after.isReassigning()).isFalse();
    }

    @Test
    void replicasRemovedFromAnIsrBelowTheMinimumStayEligible() {
        cluster.setTopicConfig("t", "min.insync.replicas", "2");

        propose(isr(1));
        assertThat(cluster.partition("t", 0).elr()).isEqualTo(ReplicaList.of(2, 3));

        propose(isr(1, 2));
        assertThat(cluster.partition("t", 0).elr()).isEqualTo(ReplicaList.EMPTY);
    }
}
