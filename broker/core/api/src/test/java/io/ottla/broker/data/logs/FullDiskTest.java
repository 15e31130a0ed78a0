package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** On a full disk the broker refuses records and stays online. It accepts records again as soon as there is room. */
class FullDiskTest {
    private static final long RETENTION_INTERVAL_MS = 300_000;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    @Test
    void recordsAreRefusedUntilThereIsRoom() {
        broker.createTopic("topic", 2);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        broker.leaveRoomFor(10);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        broker.advance(120_000);
        assertThat(append("topic", 1)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(Records.values(requests.read("topic", 0, 0).records())).hasSize(1);
        assertThat(broker.failures.dirs).isEmpty();

        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(1_000);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        assertThat(append("topic", 1)).isEqualTo(ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void aWriteThatUnexpectedlyFindsTheDiskFullIsUndone() {
        broker.createTopic("topic", 1, "flush.messages", "1");
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        // The broker's last measurement still showed free space, but other programs have used it since.
        broker.leaveRoomFor(0);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(2_000);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(2);
        SimulatedBroker after = broker.startAgain(broker.disk.afterPowerLoss());
        assertThat(after.partition("topic", 0).log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void aTopicCreatedOnAFullDiskWorksOnceThereIsRoom() {
        broker.leaveRoomFor(0);
        broker.createTopic("topic", 1);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(broker.failures.dirs).isEmpty();
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(5_000);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void logsThatMoveAtTheSameTimeDoNotUseTheReserve() {
        int partitions = 20;
        broker.createTopic("topic", partitions);
        Path target = broker.partition("topic", 0).log().folder().getParent();
        List<ReplicaMoves.Order> orders = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            requests.append("topic", partition, Records.batch(broker.nowMs(), "v".repeat(900_000)));
            orders.add(new ReplicaMoves.Order(new TopicPartition("topic", partition), target.toString()));
        }
        broker.leaveRoomFor(4_000_000);
        broker.advance(2_000);

        broker.service.moves().order(orders, codes -> {});
        broker.advance(10_000);

        Disk.Space space = broker.disk.space(target);
        assertThat(space.usableBytes()).isGreaterThanOrEqualTo(SpaceReserve.DEFAULT.bytesOf(space.totalBytes()));
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void retentionOnAFullDiskRefusesOnlyStagedRecords() {
        broker.createTopic("topic", 1);
        broker.advance(RETENTION_INTERVAL_MS - 500);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        // Retention begins before the broker has written this record.
        Answered<ProduceResponse> answered = send("topic", 0);
        broker.leaveRoomFor(0);
        broker.advanceShardsOnly(500);
        broker.settle();
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(errorOf(answered.response())).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(2_000);
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void retentionDeletesFilesThatItCannotRename() throws IOException {
        broker.createTopic(
                "topic", 1, "segment.index.bytes", "64", "index.interval.bytes", "0", "retention.bytes", "1");
        for (int i = 0; i < 20; i++) {
            append("topic", 0);
        }
        PartitionLog log = broker.partition("topic", 0).log();
        broker.disk.inject(
                (operation, path) -> operation == SimulatedDisk.Operation.RENAME && path.startsWith(log.folder())
                        ? Optional.of(new DiskFullException("No space left on device", null))
                        : Optional.empty());
        broker.advance(RETENTION_INTERVAL_MS);
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(log.logStartOffset()).isPositive();
        assertThat(broker.disk.list(log.folder())).doesNotContain("00000000000000000000.log");
    }

    @Test
    void retentionIsTriedAgainAfterTheDiskRefusedIt() {
        broker.createTopic(
                "topic", 1, "segment.index.bytes", "64", "index.interval.bytes", "0", "retention.bytes", "1");
        for (int i = 0; i < 20; i++) {
            append("topic", 0);
        }
        PartitionLog log = broker.partition("topic", 0).log();
        broker.disk.inject((operation, path) -> path.startsWith(log.folder())
                        && (operation == SimulatedDisk.Operation.RENAME || operation == SimulatedDisk.Operation.DELETE)
                ? Optional.of(new DiskFullException("No space left on device", null))
                : Optional.empty());
        broker.advance(RETENTION_INTERVAL_MS);
        assertThat(broker.failures.dirs).isEmpty();
        broker.disk.heal();
        assertThat(append("topic", 0)).isEqualTo(ErrorCode.NONE);
        broker.advance(RETENTION_INTERVAL_MS);
        assertThat(log.logStartOffset()).isPositive();
    }

    @Test
    void deletingATopicFreesSpaceAtOnce() throws IOException {
        Uuid deleted = broker.createTopic("topic", 1);
        broker.createTopic("other", 2);
        append("topic", 0);
        Path dir = dirOfTopic();
        broker.leaveRoomFor(0);
        broker.deleteTopic(deleted);
        assertThat(broker.disk.space(dir).usableBytes()).isPositive();
        assertThat(broker.disk.list(dir)).noneMatch(name -> name.startsWith("topic"));
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void aStopOnAFullDiskLosesNoRecord() throws IOException {
        broker.createTopic("topic", 2);
        requests.append(
                "topic", 0, Records.records(Records.builder(broker.nowMs(), "x").producer(7, (short) 0, 0)));
        append("topic", 1);
        broker.leaveRoomFor(0);
        broker.stop();
        assertThat(broker.failures.dirs).isEmpty();
        SimulatedDisk left = broker.disk.afterPowerLoss();
        SimulatedBroker after = broker.startAgain(left);
        assertThat(after.partition("topic", 0).log().logEndOffset()).isEqualTo(1);
        assertThat(after.partition("topic", 1).log().logEndOffset()).isEqualTo(1);
    }

    /**
     * When the broker starts, the full disk prevents the renaming of the deleted topic's log. Then a new topic of the
     * same name is created.
     */
    @Test
    void aNewTopicDoesNotGetTheRecordsOfADeletedOne() {
        Uuid earlier = broker.createTopic("topic", 1);
        append("topic", 0);
        SimulatedDisk left = broker.disk.afterKill();
        broker.apply(new RemoveTopicRecord().topicId(earlier));
        left.fillUp();
        SimulatedBroker after = broker.startAgain(left);
        left.limitSpace(Long.MAX_VALUE);
        after.createTopic("topic", 1);
        after.advance(2_000);
        assertThat(after.partition("topic", 0).log().logEndOffset()).isZero();
    }

    @Test
    void aMoveWaitsForRoomBeforeItsLastPiece() {
        broker.createTopic("topic", 1);
        append("topic", 0);
        Path from = dirOfTopic();
        Path to = moveWithCopiesHeld();
        append("topic", 0);
        broker.runCopies();
        broker.leaveRoomFor(0);
        broker.settle();
        broker.holdCopies(false);
        broker.advance(2_000);
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(dirOfTopic()).isEqualTo(from);

        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(2_000);
        assertThat(dirOfTopic()).isEqualTo(to);
        assertThat(Records.values(requests.read("topic", 0, 0).records())).hasSize(2);
    }

    @Test
    void aMoveContinuesWithThePartThatDidNotFit() {
        // The log is copied piece by piece. A piece may need two segments when there is room for only one. The rest of
        // the piece must be copied later.
        broker.createTopic("topic", 1, "segment.index.bytes", "64", "index.interval.bytes", "0");
        for (int i = 0; i < 8; i++) {
            append("topic", 0);
        }
        Path to = moveWithCopiesHeld();
        broker.leaveRoomFor(500);
        broker.runCopies();
        broker.settle();
        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.holdCopies(false);
        broker.advance(2_000);
        assertThat(dirOfTopic()).isEqualTo(to);
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(8);
    }

    private Path dirOfTopic() {
        return broker.partition("topic", 0).log().folder().getParent();
    }

    /** Begins to move the topic's log to the other folder. No records are copied yet. */
    private Path moveWithCopiesHeld() {
        Path from = dirOfTopic();
        Path to = from.resolveSibling(from.endsWith("a") ? "b" : "a");
        broker.holdCopies(true);
        broker.service
                .moves()
                .order(List.of(new ReplicaMoves.Order(new TopicPartition("topic", 0), to.toString())), taken -> {});
        broker.settle();
        return to;
    }

    private Answered<ProduceResponse> send(String topic, int partition) {
        return broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, topic, partition, Records.batch(broker.nowMs(), "x")));
    }

    private static ErrorCode errorOf(ProduceResponse response) {
        return ErrorCode.forCode(
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private ErrorCode append(String topic, int partition) {
        return ErrorCode.forCode(requests.append(topic, partition, Records.batch(broker.nowMs(), "x"))
                .errorCode());
    }
}
