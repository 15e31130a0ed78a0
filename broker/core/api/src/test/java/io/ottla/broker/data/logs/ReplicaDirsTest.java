package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which replicas the broker reports to the controller. It reports replicas whose log or data folder has failed,
 * and replicas for which the metadata names a wrong folder, or none. The broker has two data folders.
 */
class ReplicaDirsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Uuid topic = broker.createTopic("topic", 2);
    private final List<Assignment> reported = new ArrayList<>();

    /** Records the folders of the first topic, as the controller does. */
    @BeforeEach
    void recordFolders() {
        for (Assignment replica : misplaced()) {
            record(replica.partitionId(), replica.directory());
        }
        reported.clear();
    }

    private List<Assignment> misplaced() {
        reported.clear();
        broker.service.reportMisplaced(reported::addAll);
        broker.settle();
        return List.copyOf(reported);
    }

    private void record(Uuid directory) {
        record(1, directory);
    }

    private void record(int partition, Uuid directory) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(partition)
                .directories(List.of(directory)));
        broker.publishWithoutSettling();
        broker.settle();
    }

    @Test
    void aReplicaWhoseFolderHasANewIdIsReported() {
        assertThat(misplaced()).isEmpty();

        record(new Uuid(7, 7));
        List<Assignment> found = misplaced();
        assertThat(found).hasSize(1);
        assertThat(found.getFirst().topicId()).isEqualTo(topic);
        assertThat(found.getFirst().partitionId()).isEqualTo(1);

        record(found.getFirst().directory());
        assertThat(misplaced()).isEmpty();
    }

    @Test
    void aReplicaThatHasMovedIsReported() {
        record(new Uuid(7, 7));
        Uuid before = misplaced().getFirst().directory();
        record(before);
        assertThat(misplaced()).isEmpty();

        Path from = broker.partition("topic", 1).log().folder().getParent();
        for (Path to : SimulatedBroker.DIRS) {
            if (!from.endsWith(to.getFileName())) {
                ReplicaMoves.Order order = new ReplicaMoves.Order(
                        new TopicPartition("topic", 1), to.toAbsolutePath().toString());
                broker.service.moves().order(List.of(order), errors -> {});
            }
        }
        broker.advance(1_000);

        assertThat(reported).hasSize(1);
        assertThat(reported.getFirst().directory()).isNotEqualTo(before);
        assertThat(reported.getFirst().topicId()).isEqualTo(topic);
        assertThat(reported.getFirst().partitionId()).isEqualTo(1);
    }

    private void addReplica(Uuid topicId, int partition) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(partition)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2))
                .directories(List.of(DirectoryIds.UNASSIGNED, DirectoryIds.UNASSIGNED)));
    }

    /** If the controller did not know the folder, the replica could lead with an empty log after its loss. */
    @Test
    void aNewReplicaIsReportedIfThePartitionHasOthers() {
        misplaced();
        Uuid copied = broker.applyTopic("copied", 1);
        addReplica(copied, 0);
        broker.publishWithoutSettling();
        broker.settle();

        assertThat(reported).hasSize(1).noneMatch(replica -> DirectoryIds.isReserved(replica.directory()));
        assertThat(reported.getFirst().topicId()).isEqualTo(copied);
    }

    /** A cluster with an old {@code metadata.version} has not taken the first report. */
    @Test
    void aReplicaIsReportedAgainAfterAnUpgradeOfTheCluster() {
        record(DirectoryIds.MIGRATING);
        List<Assignment> before = misplaced();
        assertThat(before).hasSize(1);
        reported.clear();

        broker.apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(MetadataVersion.HIGHEST));
        broker.publishWithoutSettling();
        broker.settle();

        assertThat(reported).isEqualTo(before);
    }

    /** If the controller did not know the folder, the replica would lead while the folder is offline. */
    @Test
    void theOnlyReplicaOfANewPartitionIsReported() {
        Uuid alone = broker.createTopic("alone", 1);

        assertThat(reported).hasSize(1).noneMatch(replica -> DirectoryIds.isReserved(replica.directory()));
        assertThat(reported.getFirst().topicId()).isEqualTo(alone);
    }

    @Test
    void aReplicaWhoseLogHasFailedIsReportedAsLost() {
        failLogOfPartition1();

        assertThat(reported).containsExactly(new Assignment(DirectoryIds.LOST, topic, 1));
    }

    @Test
    void aReplicaWhoseLogHasFailedStaysLost() {
        failLogOfPartition1();
        record(DirectoryIds.LOST);

        assertThat(misplaced()).isEmpty();
    }

    @Test
    void aFailedReplicaIsNoLongerLostWithANewLog() {
        failLogOfPartition1();
        for (int replica : List.of(2, SimulatedBroker.NODE_ID)) {
            broker.apply(new PartitionChangeRecord()
                    .topicId(topic)
                    .partitionId(1)
                    .replicas(List.of(replica))
                    .isr(List.of(replica))
                    .leader(replica)
                    .directories(List.of(DirectoryIds.UNASSIGNED)));
            broker.publishWithoutSettling();
            broker.settle();
        }

        assertThat(misplaced()).hasSize(1).noneMatch(replica -> DirectoryIds.isReserved(replica.directory()));
    }

    @Test
    void aReplicaWhoseLogCannotBeOpenedAtTheStartIsReportedAsLost() {
        Path segment = broker.partition("topic", 1).log().folder().resolve("00000000000000000000.log");
        new Requests(broker).append("topic", 1, Records.batch(broker.nowMs(), "x"));
        SimulatedDisk left = broker.disk.afterKill();
        left.protect(segment, true);
        SimulatedBroker restarted = broker.startAgain(left);

        restarted.service.reportMisplaced(reported::addAll);
        restarted.settle();

        assertThat(reported).containsExactly(new Assignment(DirectoryIds.LOST, topic, 1));
    }

    private void failLogOfPartition1() {
        Partition partition = broker.partition("topic", 1);
        ShardWiring wiring = broker.service.partitions().wiringOf(partition.name());
        wiring.shard()
                .send(turn ->
                        wiring.failures().failed(partition, new IllegalStateException("the log is damaged"), turn));
        broker.settle();
    }

    @Test
    void aReplicaWhoseLogMayNotBeCreatedIsReportedAsLost() {
        misplaced();
        Uuid other = broker.applyTopic("protected", 1);
        addReplica(other, 0);
        broker.disk.inject((operation, path) -> path.getFileName().toString().startsWith("partition.metadata")
                ? Optional.of(new NoPermissionException("write", path, null))
                : Optional.empty());
        broker.publishWithoutSettling();
        broker.settle();

        assertThat(reported).containsExactly(new Assignment(DirectoryIds.LOST, other, 0));
    }

    @Test
    void aRepairedLogIsReportedInItsFolder() {
        new Requests(broker).append("topic", 1, Records.batch(broker.nowMs(), "x"));
        Assignment actual = recordedPlace(1);
        record(DirectoryIds.LOST);

        assertThat(misplaced()).containsExactly(actual);
    }

    @Test
    void aLogWhoseRecordsWereDeletedIsNotBlank() throws IOException {
        new Requests(broker).append("topic", 1, Records.batch(broker.nowMs(), "x"));
        Path folder = broker.partition("topic", 1).log().folder();
        broker.disk.delete(folder.resolve("00000000000000000000.log"));
        broker.disk
                .open(folder.resolve("00000000000000000001.log"), Disk.Mode.CREATE)
                .close();
        Assignment actual = recordedPlace(1);
        record(DirectoryIds.LOST);

        assertThat(misplaced()).containsExactly(actual);
    }

    @Test
    void aBlankLogInPlaceOfAFailedOneIsFirstReportedInAFolderThatDoesNotExist() {
        Assignment actual = recordedPlace(1);
        record(DirectoryIds.LOST);

        List<Assignment> reports = misplaced();

        assertThat(reports).hasSize(2).endsWith(actual);
        assertThat(reports.getFirst().directory())
                .isNotIn(recordedPlace(0).directory(), actual.directory())
                .matches(id -> !DirectoryIds.isReserved(id));
    }

    /** An operator has moved the logs out of a data folder, and has removed the folder from {@code log.dirs}. */
    @Test
    void logsWithRecordsFromAFormerFolderAreFirstReportedAsLost() {
        Assignment first = recordedPlace(0);
        Assignment second = recordedPlace(1);
        for (int partition = 0; partition < 2; partition++) {
            new Requests(broker).append("topic", partition, Records.batch(broker.nowMs(), "x"));
            recordInFormerFolder(partition);
        }

        assertThat(misplaced())
                .containsExactly(
                        new Assignment(DirectoryIds.LOST, topic, 0),
                        new Assignment(DirectoryIds.LOST, topic, 1),
                        first,
                        second);
    }

    @Test
    void aBlankLogOnAReplacedDiskIsReportedInItsFolder() {
        Assignment actual = recordedPlace(1);
        recordInFormerFolder(1);

        assertThat(misplaced()).containsExactly(actual);
    }

    @Test
    void aReportThatLackedOpenFilesFollowsLater() {
        Assignment actual = recordedPlace(1);
        recordInFormerFolder(1);
        broker.disk.limitOpenFiles(0);
        assertThat(misplaced()).isEmpty();

        broker.disk.limitOpenFiles(Integer.MAX_VALUE);
        broker.advance(2 * PresenceWatch.ROUND_MS);

        assertThat(reported).contains(actual);
    }

    @Test
    void aReplicaInAFormerFolderIsLostUnlessTheOtherIsTheOnlyTargetOfAReassignment() {
        assertThat(isLostReplica()).isFalse();

        recordInFormerFolder(1);
        assertThat(isLostReplica()).isTrue();

        broker.apply(new PartitionChangeRecord().topicId(topic).partitionId(1).addingReplicas(List.of(2)));
        broker.publishWithoutSettling();
        broker.settle();
        assertThat(isLostReplica()).isFalse();
    }

    @Test
    void aReplicaInAFormerFolderIsLostWhileAReassignmentHasTwoTargets() {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(1)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2, 3))
                .addingReplicas(List.of(2, 3))
                .directories(List.of(new Uuid(7, 7), new Uuid(8, 8), new Uuid(9, 9))));
        broker.publishWithoutSettling();
        broker.settle();

        assertThat(isLostReplica()).isTrue();
    }

    /** The controller ignores the report of a move if it knows already that the former folder has failed. */
    @Test
    void aFolderThatFailsAtTheStartIsReportedWithTheLogsThatHaveMovedToLaterFolders() {
        Assignment actual = recordedPlace(1);
        Path failing = broker.partition("topic", 0).log().folder().getParent();
        assertThat(failing).isEqualTo(SimulatedBroker.DIRS.getFirst());
        record(recordedPlace(0).directory());
        SimulatedDisk left = broker.disk.afterKill();
        left.inject((operation, path) -> path.startsWith(failing.resolve("topic-0"))
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());

        SimulatedBroker restarted = broker.startAgain(left);

        assertThat(restarted.failures.dirs).hasSize(1);
        assertThat(restarted.failures.reported).contains(actual);
    }

    private boolean isLostReplica() {
        return new ReplicaDirs(broker.dirs)
                .isLostReplica(broker.service.views().current(), new TopicPartition("topic", 1));
    }

    /** A replica in {@code LOST} cannot lead, and the second report may be late. */
    @Test
    void aLogThatHasLeftAFolderBeforeItsFailureIsReportedInItsFolder() {
        new Requests(broker).append("topic", 0, Records.batch(broker.nowMs(), "x"));
        Assignment actual = recordedPlace(0);
        recordWithOtherReplica(0, recordedPlace(1).directory());
        failFolderOfPartition1();
        broker.createTopic("more", 2);
        assertThat(broker.failures.dirs).hasSize(1);

        assertThat(misplaced())
                .filteredOn(report -> report.topicId().equals(topic))
                .containsExactly(actual);
    }

    private void recordInFormerFolder(int partition) {
        recordWithOtherReplica(partition, new Uuid(7, 7));
    }

    private void recordWithOtherReplica(int partition, Uuid directory) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(partition)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2))
                .directories(List.of(directory, new Uuid(8, 8))));
        broker.publishWithoutSettling();
        broker.settle();
    }

    @Test
    void aReplicaStaysLostIfItsFolderCannotBeRead() {
        record(DirectoryIds.LOST);
        broker.disk.limitOpenFiles(0);

        assertThat(misplaced()).isEmpty();
    }

    private Assignment recordedPlace(int partition) {
        ClusterImage image = broker.service.views().current().image();
        return new Assignment(
                image.topics().partition(topic, partition).directoryOf(SimulatedBroker.NODE_ID), topic, partition);
    }

    @Test
    void theReplicasInAFailedFolderAreReported() {
        failFolderOfPartition1();

        broker.createTopic("more", 2);

        assertThat(broker.failures.dirs).hasSize(1);
        assertThat(broker.failures.lost())
                .containsExactly(new Assignment(broker.failures.dirs.getFirst().id(), topic, 1));
    }

    private void failFolderOfPartition1() {
        Path failing = broker.partition("topic", 1).log().folder().getParent();
        broker.disk.inject((operation, path) ->
                path.startsWith(failing) ? Optional.of(new IOException("Input/output error")) : Optional.empty());
    }

    /** Deletes the topic and creates another of the same name. The broker applies both when it settles. */
    private void createTopicAgain() {
        broker.apply(new RemoveTopicRecord().topicId(topic));
        broker.createTopicWithoutSettling("topic", 2);
    }

    /** The folder has the logs of two deleted partitions. It fails when the broker renames the first of them. */
    @Test
    void aFailedDeletionIsNotReportedForANewTopicOfTheSameName() {
        Uuid other = broker.createTopic("other", 2);
        failFolderOfPartition1();

        broker.apply(new RemoveTopicRecord().topicId(other));
        broker.applyTopic("other", 2);
        createTopicAgain();
        broker.settle();

        assertThat(broker.failures.dirs).hasSize(1);
        assertThat(broker.failures.lost()).isEmpty();
        assertThat(broker.partition("topic", 1)).isNotNull();
    }

    /** The broker knows the new topic already, but has not begun to delete the old one. */
    @Test
    void aFailureBeforeADeletionIsReportedForTheOldTopic() {
        failFolderOfPartition1();

        broker.createTopicWithoutSettling("more", 2);
        createTopicAgain();
        broker.settle();

        assertThat(broker.failures.lost())
                .containsExactly(new Assignment(broker.failures.dirs.getFirst().id(), topic, 1));
        assertThat(broker.partition("topic", 1)).isNotNull();
    }
}
