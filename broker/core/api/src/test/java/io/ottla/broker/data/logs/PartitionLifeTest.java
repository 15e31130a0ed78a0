package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.net.LogLines;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens to a broker's partitions when the cluster's image changes, the broker restarts, time passes, or a
 * data folder fails. Checkpoints are written at least every 60 seconds, the files of deleted topics are removed after
 * 60 seconds, and retention is checked every 300 seconds.
 */
class PartitionLifeTest {
    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    @Test
    void recordsSurviveAStop() {
        broker.createTopic("topic", 2);
        requests.appendAll("topic", 1, "a", "b");
        broker.stop();

        Requests after = new Requests(broker.startAgain(broker.disk));

        assertThat(Records.values(after.read("topic", 1, 0).records())).containsExactly("0:a", "1:b");
        assertThat(after.append("topic", 1, Records.batch(broker.nowMs(), "c")).baseOffset())
                .isEqualTo(2);
    }

    @Test
    void acknowledgedRecordsSurviveAKill() {
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b", "c");

        Requests after = new Requests(broker.startAgain(broker.disk.afterKill()));

        assertThat(Records.values(after.read("topic", 0, 0).records())).startsWith("0:a", "1:b", "2:c");
    }

    /** The topics in a change are sorted by their random ids. The new topic may come before the deleted topic. */
    @Test
    void aTopicDeletedAndCreatedAgainInOneChangeIsOpened() {
        Uuid id = broker.createTopic("topic", 1);
        for (int i = 0; i < 8; i++) {
            broker.apply(new RemoveTopicRecord().topicId(id));
            id = broker.applyTopic("topic", 1);
            broker.publishWithoutSettling();
            broker.settle();

            assertThat(broker.partition("topic", 0).topicId()).isEqualTo(id);
        }
    }

    /** Without its topic id, the log could be taken over by a later topic of the same name. */
    @Test
    void theTopicIdOfAReplicatedPartitionSurvivesALossOfPower() throws IOException {
        Uuid id = new Uuid(3, 3);
        broker.apply(new TopicRecord().name("new").topicId(id));
        broker.apply(new PartitionRecord()
                .topicId(id)
                .partitionId(0)
                .replicas(List.of(SimulatedBroker.NODE_ID, 2))
                .isr(List.of(SimulatedBroker.NODE_ID, 2))
                .leader(2)
                .leaderEpoch(0));
        broker.publishWithoutSettling();
        broker.settle();
        Path folder = broker.partition("new", 0).log().folder();

        for (int i = 0; i < 20; i++) {
            SimulatedDisk left = broker.disk.afterPowerLoss();
            if (left.stat(folder).kind() != Disk.Kind.MISSING) {
                ByteBuffer content = AtomicFile.read(left, folder.resolve("partition.metadata"))
                        .orElseThrow();
                assertThat(StandardCharsets.UTF_8.decode(content).toString()).contains(id.toString());
            }
        }
    }

    /**
     * A read opens its file by name. After the topic is deleted and created again, the read may find the new log's
     * file.
     */
    @Test
    void aReadOfADeletedLogReportsNoDamageInTheNextOne() {
        Uuid id = broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a");
        SimulatedBroker next = broker.startAgain(broker.disk.afterKill());
        Requests cold = new Requests(next);
        try (LogLines lines = new LogLines(PartitionFailures.class)) {
            cold.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 0)));
            next.turnShards();
            next.apply(new RemoveTopicRecord().topicId(id));
            next.applyTopic("topic", 1);
            next.publishWithoutSettling();
            for (int i = 0; i < 5; i++) {
                next.runKeeper();
                next.turnShards();
            }
            next.settle();

            assertThat(lines.warnings()).isEmpty();
        }
    }

    /** The second attempt creates the log in the other data folder. */
    @Test
    void aLogWhoseFirstCreationFailedIsFoundAgain() {
        broker.disk.inject((operation, path) -> path.toString().endsWith("late-0/00000000000000000000.timeindex")
                ? Optional.of(new DiskFullException(path, null))
                : Optional.empty());
        broker.createTopic("late", 1);
        broker.disk.heal();
        broker.createTopic("other", 1);
        broker.advance(5_000);
        requests.appendAll("late", 0, "a");

        Requests after = new Requests(broker.startAgain(broker.disk.afterKill()));

        assertThat(Records.values(after.read("late", 0, 0).records())).containsExactly("0:a");
    }

    @Test
    void aProduceRequestWaitsUntilTheLogIsOpen() {
        broker.apply(new TopicRecord().name("new").topicId(new Uuid(3, 3)));
        broker.apply(new PartitionRecord()
                .topicId(new Uuid(3, 3))
                .partitionId(0)
                .replicas(List.of(SimulatedBroker.NODE_ID))
                .isr(List.of(SimulatedBroker.NODE_ID))
                .leader(SimulatedBroker.NODE_ID)
                .leaderEpoch(0));
        broker.publishWithoutSettling();
        Answered<ProduceResponse> early = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "new", 0, Records.batch(broker.nowMs(), "a")));
        broker.turnShards();
        assertThat(early.isAnswered()).isFalse();

        broker.settle();

        assertThat(early.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())
                .isZero();
    }

    /** The records are in the request's memory, which is reused as soon as the request is answered. */
    @Test
    void recordsStagedBeforeALossOfLeadershipAreWrittenBeforeTheAnswer() {
        Uuid id = broker.createTopic("topic", 1);
        Answered<ProduceResponse> produced = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "topic", 0, Records.batch(broker.nowMs(), "a")));
        broker.electWithoutSettling(id, 0, 2);
        broker.runKeeper();

        broker.turnShards();

        assertThat(produced.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())
                .isZero();
    }

    @Test
    void theFilesOfADeletedTopicAreRemovedAfterADelay() throws IOException {
        Uuid id = broker.createTopic("topic", 2);
        requests.appendAll("topic", 0, "a");

        broker.deleteTopic(id);
        assertThat(folders()).allSatisfy(name -> assertThat(name).endsWith("-delete"));
        broker.advance(61_000);

        assertThat(folders()).isEmpty();
        assertThat(ErrorCode.forCode(requests.read("topic", 0, 0).errorCode()))
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    /** A cluster from an earlier version may have a topic named {@code __cluster_metadata}. */
    @Test
    void aTopicNamedLikeTheMetadataLogDoesNotTouchItsFolder() throws IOException {
        Path log = Path.of("/data/a/__cluster_metadata-0");
        broker.disk.createFolders(log);

        Uuid id = broker.createTopic("__cluster_metadata", 1);
        broker.deleteTopic(id);
        broker.advance(61_000);

        assertThat(broker.disk.list(Path.of("/data/a"))).contains("__cluster_metadata-0");
        assertThat(broker.disk.list(log)).isEmpty();
    }

    @Test
    void aTopicRecreatedAtOnceStartsEmpty() {
        Uuid id = broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "old");
        broker.apply(new RemoveTopicRecord().topicId(id));
        broker.publishWithoutSettling();

        broker.createTopic("topic", 1);

        assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "new"))
                        .baseOffset())
                .isZero();
        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:new");
    }

    @Test
    void aRecreatedTopicDoesNotInheritTheLogStartOffset() {
        Uuid id = broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "a", "b", "c");
        broker.partition("topic", 0).log().advanceLogStartOffset(3);
        requests.appendAll("topic", 0, "d");
        broker.advance(61_000);
        broker.deleteTopic(id);
        broker.createTopic("topic", 1);
        requests.appendAll("topic", 0, "new");

        Requests after = new Requests(broker.startAgain(broker.disk.afterKill()));

        assertThat(Records.values(after.read("topic", 0, 0).records())).containsExactly("0:new");
    }

    @Test
    void aChangedConfigurationAppliesAtOnce() {
        broker.createTopic("topic", 1);
        broker.setConfig("topic", "max.message.bytes", "80");
        assertThat(append("x".repeat(100))).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);

        broker.setConfig("topic", "max.message.bytes", "8000");

        assertThat(append("x".repeat(100))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void oldSegmentsAreDeletedInTheBackground() {
        broker.createTopic("topic", 1, "segment.bytes", "1048576", "retention.ms", "1000");
        requests.appendAll("topic", 0, "x".repeat(600_000), "y".repeat(600_000));

        broker.advance(400_000);

        assertThat(broker.partition("topic", 0).log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void aFailedFolderTakesOnlyItsOwnPartitionsOffline() {
        broker.createTopic("topic", 4);
        Path failing = broker.partition("topic", 0).log().folder().getParent();
        broker.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE && path.startsWith(failing)
                ? Optional.of(new IOException("no space left on device"))
                : Optional.empty());

        assertThat(append(0, "a")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        broker.disk.heal();
        assertThat(broker.failures.dirs).extracting(dir -> dir.path()).containsExactly(failing);
        int lost = 0;
        for (int partition = 0; partition < 4; partition++) {
            ErrorCode error = append(partition, "b");
            lost += error == ErrorCode.KAFKA_STORAGE_ERROR ? 1 : 0;
            assertThat(error).isIn(ErrorCode.NONE, ErrorCode.KAFKA_STORAGE_ERROR);
        }
        assertThat(lost).as("partitions in the failed folder, two of four").isEqualTo(2);
        assertThat(ErrorCode.forCode(requests.read("topic", 0, 0).errorCode()))
                .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    @Test
    void partitionsInAnOfflineFolderAreNotRecreatedInAnother() {
        broker.createTopic("topic", 4);
        for (int partition = 0; partition < 4; partition++) {
            requests.appendAll("topic", partition, "a");
        }
        Path failing = Path.of("/data/b");
        broker.stop();
        broker.disk.inject((operation, path) ->
                path.startsWith(failing) ? Optional.of(new IOException("input/output error")) : Optional.empty());

        SimulatedBroker without = broker.startAgain(broker.disk);
        Requests toIt = new Requests(without);
        int missing = 0;
        for (int partition = 0; partition < 4; partition++) {
            ErrorCode error = ErrorCode.forCode(toIt.read("topic", partition, 0).errorCode());
            missing += error == ErrorCode.KAFKA_STORAGE_ERROR ? 1 : 0;
        }
        assertThat(missing).as("partitions in the failed folder, two of four").isEqualTo(2);
        without.stop();
        broker.disk.heal();

        Requests afterwards = new Requests(without.startAgain(broker.disk));
        for (int partition = 0; partition < 4; partition++) {
            assertThat(Records.values(afterwards.read("topic", partition, 0).records()))
                    .containsExactly("0:a");
        }
    }

    @Test
    void aFailedFlushTakesTheFolderOffline() {
        broker.createTopic("safe", 1, "flush.messages", "1");
        broker.disk.inject((operation, path) ->
                operation == SimulatedDisk.Operation.FORCE ? Optional.of(new IOException("EIO")) : Optional.empty());

        assertThat(ErrorCode.forCode(requests.append("safe", 0, Records.batch(broker.nowMs(), "a"))
                        .errorCode()))
                .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(broker.failures.dirs).hasSize(1);
    }

    private ErrorCode append(String value) {
        return append(0, value);
    }

    private ErrorCode append(int partition, String value) {
        return ErrorCode.forCode(requests.append("topic", partition, Records.batch(broker.nowMs(), value))
                .errorCode());
    }

    private List<String> folders() throws IOException {
        List<String> names = new ArrayList<>();
        for (String dir : List.of("/data/a", "/data/b")) {
            for (String name : broker.disk.list(Path.of(dir))) {
                if (name.startsWith("topic")) {
                    names.add(name);
                }
            }
        }
        return names;
    }
}
