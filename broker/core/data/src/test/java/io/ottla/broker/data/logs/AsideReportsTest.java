package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the controller hears about a replica that steps aside. */
class AsideReportsTest {
    private static final TopicPartition NAME = new TopicPartition("topic", 0);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Uuid topic = broker.createTopic(NAME.topic(), 1);
    private final ReplicaId replica = new ReplicaId(topic, 0);
    private final AsideReports reports = broker.service.asideReports();
    private final List<Assignment> reported = new ArrayList<>();

    @BeforeEach
    void stepAside() {
        broker.service.reportMisplaced(reported::addAll);
        reports.stepAside(replica, 0, ReplicaList.EMPTY);
        assertThat(takeReports()).endsWith(DirectoryIds.LOST);
        record(DirectoryIds.LOST);
    }

    private List<Uuid> takeReports() {
        broker.settle();
        List<Uuid> folders = reported.stream().map(Assignment::directory).toList();
        reported.clear();
        return folders;
    }

    private void record(Uuid folder) {
        broker.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).directories(List.of(folder)));
        broker.publishWithoutSettling();
        broker.settle();
    }

    private Uuid folder() {
        return broker.dirs.dirOf(NAME).orElseThrow().id();
    }

    @Test
    void aDelayedCopyOfAnEarlierReportIsCorrected() {
        record(folder());
        assertThat(takeReports()).containsExactly(DirectoryIds.LOST);
        reports.comeBack(replica, NAME);
        assertThat(takeReports()).containsExactly(folder());
        record(DirectoryIds.LOST);
        assertThat(takeReports()).containsExactly(folder());
    }

    @Test
    void aLogThatMovesStaysAsideAndReturnsInItsNewFolder() {
        Uuid before = folder();
        String target = SimulatedBroker.DIRS.getLast().toAbsolutePath().toString();
        broker.service.moves().order(List.of(new ReplicaMoves.Order(NAME, target)), errors -> {});
        broker.advance(1_000);
        assertThat(takeReports()).isEmpty();
        reports.comeBack(replica, NAME);
        assertThat(takeReports()).containsExactly(folder()).doesNotContain(before);
    }

    @Test
    void aLogThatHasFailedDoesNotReturn() {
        broker.service.views().logFailed(topic, 0);
        reports.comeBack(replica, NAME);
        assertThat(takeReports()).containsOnly(DirectoryIds.LOST);
    }

    @Test
    void aLeaderWithoutRoomForItsNewLogStepsAsideUntilItIsCreated() {
        Uuid other = broker.applyTopic("other", 1);
        broker.apply(new PartitionChangeRecord()
                .topicId(other)
                .partitionId(0)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2))
                .isr(List.of(SimulatedBroker.NODE_ID, 2))
                .directories(List.of(DirectoryIds.UNASSIGNED, DirectoryIds.UNASSIGNED)));
        broker.disk.fillUp();
        broker.publishWithoutSettling();
        broker.advance(3_000);
        assertThat(takeReports()).containsExactly(DirectoryIds.LOST);
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(3_000);
        assertThat(takeReports()).hasSize(1).noneMatch(DirectoryIds::isReserved);
    }
}
