package io.ottla.controller.decide.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.DecidingCluster;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.decide.partition.AlterPartitionReassignments.Target;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests reassignments that copy a partition: how they begin, end, are replaced and are cancelled. */
final class ReassignmentProgressTest {
    private final DecidingCluster cluster =
            DecidingCluster.latest().withBrokers(1, 2, 3, 4).withTopic("t", List.of(List.of(1, 2)));

    private Optional<ApiError> reassign(boolean allowChange, Integer... replicas) {
        Target target = new Target("t", 0, Optional.of(List.of(replicas)));
        return cluster.accept(new AlterPartitionReassignments(List.of(target), allowChange))
                .getFirst();
    }

    private Optional<ApiError> cancel() {
        return cluster.accept(new AlterPartitionReassignments(List.of(new Target("t", 0, Optional.empty())), true))
                .getFirst();
    }

    private void reportIsr(Integer... isr) {
        PartitionRegistration now = now();
        Proposal proposal = new Proposal(
                cluster.image().topics().topic("t").id(),
                0,
                now.leaderEpoch(),
                now.partitionEpoch(),
                Arrays.stream(isr).map(id -> new Member(id, Member.ANY_EPOCH)).toList(),
                now.leaderRecoveryState(),
                List.of());
        long epoch = cluster.image().nodes().broker(now.leader()).epoch();
        cluster.accept(new AlterPartition(now.leader(), epoch, List.of(proposal)));
    }

    private PartitionRegistration now() {
        return cluster.partition("t", 0);
    }

    private String state() {
        return now().replicas() + " +" + now().addingReplicas() + " -" + now().removingReplicas() + " isr "
                + now().isr() + " led by " + now().leader();
    }

    @Test
    void aReplicaIsReplacedOnceTheNewOneIsInSync() {
        assertThat(reassign(false, 3, 2)).isEmpty();
        assertThat(state()).isEqualTo("[3, 2, 1] +[3] -[1] isr [1, 2] led by 1");
        assertThat(now().directories())
                .containsExactly(
                        DecidingCluster.directory(3), DecidingCluster.directory(2), DecidingCluster.directory(1));
        assertThat(now().leaderEpoch()).isZero();

        reportIsr(1, 2, 3);
        assertThat(state()).isEqualTo("[3, 2] +[] -[] isr [2, 3] led by 3");
        assertThat(now().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void aReassignmentToFewerReplicasWaitsForThoseThatStay() {
        reassign(true, 1, 2, 3);
        reportIsr(1, 2, 3);
        reportIsr(1, 2);

        reassign(true, 1, 3);
        assertThat(state()).isEqualTo("[1, 3, 2] +[] -[2] isr [1, 2] led by 1");

        reportIsr(1, 2, 3);
        assertThat(state()).isEqualTo("[1, 3] +[] -[] isr [1, 3] led by 1");
    }

    @Test
    void aReassignmentIsReplacedByAnother() {
        reassign(false, 3, 2);

        assertThat(reassign(false, 3, 4)).isEmpty();
        assertThat(state()).isEqualTo("[3, 4, 1, 2] +[3, 4] -[1, 2] isr [1, 2] led by 1");

        assertThat(reassign(false, 1, 2)).isEmpty();
        assertThat(state()).isEqualTo("[1, 2] +[] -[] isr [1, 2] led by 1");
    }

    @Test
    void theNumberOfReplicasIsComparedWithTheTargetOfTheReassignmentInProgress() {
        reassign(false, 3, 2);

        assertThat(reassign(false, 3, 2, 1)).map(ApiError::code).contains(ErrorCode.INVALID_REPLICATION_FACTOR);
        assertThat(reassign(false, 4, 2)).isEmpty();
    }

    @Test
    void aCancelledReassignmentDropsTheAddedReplicas() {
        reassign(true, 3, 4);

        assertThat(cancel()).isEmpty();
        assertThat(state()).isEqualTo("[1, 2] +[] -[] isr [1, 2] led by 1");
        assertThat(now().leaderEpoch()).isEqualTo(1);
        assertThat(cancel()).map(ApiError::code).contains(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);
    }

    @Test
    void cancellingIsRefusedWhenOnlyAddedReplicasAreInSync() {
        reassign(true, 3, 4);
        cluster.apply(new PartitionChangeRecord()
                .topicId(cluster.image().topics().topic("t").id())
                .partitionId(0)
                .isr(List.of(3))
                .leader(3));

        assertThat(cancel()).map(ApiError::code).contains(ErrorCode.INVALID_REPLICA_ASSIGNMENT);

        cluster.setTopicConfig("t", "unclean.leader.election.enable", "true");
        assertThat(cancel()).isEmpty();
        assertThat(state()).isEqualTo("[1, 2] +[] -[] isr [1] led by 1");
    }

    @Test
    void aNewReplicaIsNeverElectedBeforeItIsInSync() {
        cluster.setTopicConfig("t", "unclean.leader.election.enable", "true");
        cluster.accept(cluster.heartbeat(1, true, false));
        cluster.accept(cluster.heartbeat(2, true, false));
        assertThat(now().hasLeader()).isFalse();

        reassign(false, 3, 4);

        assertThat(now().hasLeader()).isFalse();
        assertThat(now().replicas()).isEqualTo(ReplicaList.of(3, 4, 1, 2));
    }
}
