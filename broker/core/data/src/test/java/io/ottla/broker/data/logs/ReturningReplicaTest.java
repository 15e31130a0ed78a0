package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A reassignment removes this broker from the replicas of a partition. The next reassignment adds the broker again,
 * before it has deleted its log.
 */
class ReturningReplicaTest {
    private static final int OTHER = 2;

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Uuid topic = broker.createTopic("topic", 1);

    private void reassign(Integer... replicas) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .replicas(List.of(replicas))
                .isr(List.of(OTHER))
                .leader(OTHER));
        broker.publishWithoutSettling();
    }

    @Test
    void theLogIsKept() {
        Partition before = broker.partition("topic", 0);

        reassign(OTHER);
        reassign(OTHER, SimulatedBroker.NODE_ID);
        broker.settle();

        assertThat(broker.partition("topic", 0)).isSameAs(before);
        assertThat(before.leadership().leaderId()).isEqualTo(OTHER);
    }

    /**
     * The return has the same leader epoch as the removal. So a late fetch with the end of the deleted log would bring the
     * new, empty log in sync, and it could be elected.
     */
    @Test
    void aLeaderThatIsRemovedDoesNotFollowItsSuccessor() {
        Partition before = broker.partition("topic", 0);

        reassign(OTHER);
        broker.turnShards();

        assertThat(before.leadership().leads()).isFalse();
        assertThat(before.leadership().leaderId()).isNegative();
    }

    @Test
    void aLogWhoseDeletionIsDecidedDoesNotFollowAfterTheReturn() {
        Partition before = broker.partition("topic", 0);
        reassign(OTHER);
        broker.runKeeper();

        reassign(OTHER, SimulatedBroker.NODE_ID);
        broker.settle();

        assertThat(before.leadership().leaderId()).isNegative();
        assertThat(broker.partition("topic", 0)).isNotSameAs(before);
        assertThat(broker.partition("topic", 0).leadership().leaderId()).isEqualTo(OTHER);
    }

    /** With each return, the controller forgets the folder. It has to learn the folder again. */
    @Test
    void theFolderOfTheKeptLogIsReported() {
        List<Assignment> reported = new ArrayList<>();
        broker.service.reportMisplaced(reported::addAll);
        broker.settle();
        reported.clear();

        reassign(OTHER);
        reassign(OTHER, SimulatedBroker.NODE_ID);
        broker.settle();

        assertThat(reported).hasSize(1).noneMatch(replica -> DirectoryIds.isReserved(replica.directory()));
    }

    /** The broker reads the metadata log late, and sees both reassignments as one change. */
    @Test
    void theFolderIsReportedAfterAReturnThatIsSeenAsOneChange() {
        List<Assignment> reported = new ArrayList<>();
        broker.service.reportMisplaced(reported::addAll);
        apply(List.of(SimulatedBroker.NODE_ID, OTHER), List.of(new Uuid(7, 7), new Uuid(8, 8)));
        broker.publishWithoutSettling();
        broker.settle();
        reported.clear();

        apply(List.of(OTHER), List.of(new Uuid(8, 8)));
        apply(List.of(OTHER, SimulatedBroker.NODE_ID), List.of(new Uuid(8, 8), DirectoryIds.UNASSIGNED));
        broker.publishWithoutSettling();
        broker.settle();

        assertThat(reported).hasSize(1).noneMatch(replica -> DirectoryIds.isReserved(replica.directory()));
    }

    private void apply(List<Integer> replicas, List<Uuid> directories) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .replicas(replicas)
                .directories(directories));
    }

    @Test
    void aReplicaThatStaysAwayIsDeleted() {
        reassign(OTHER);
        reassign(OTHER, SimulatedBroker.NODE_ID);
        reassign(OTHER);
        broker.settle();

        assertThat(broker.partition("topic", 0)).isNull();
    }

    /** The data folder fails after the replica has returned in the metadata, and before the broker applies that. */
    @Test
    void aLogLostDuringTheReturnIsNotReplacedByAnEmptyOne() {
        Path failing = broker.partition("topic", 0).log().folder().getParent();
        broker.disk.inject((operation, path) ->
                path.startsWith(failing) ? Optional.of(new IOException("Input/output error")) : Optional.empty());

        broker.applyTopic("more", 2);
        reassign(OTHER);
        reassign(OTHER, SimulatedBroker.NODE_ID);
        broker.settle();

        assertThat(broker.failures.lost())
                .containsExactly(new Assignment(broker.failures.dirs.getFirst().id(), topic, 0));
        assertThat(broker.partition("topic", 0)).isNull();
    }
}
