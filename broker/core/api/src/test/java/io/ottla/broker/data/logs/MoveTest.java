package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.AlterReplicaLogDirsHandler;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterReplicaLogDirsRequest;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica moves to another data folder while clients read and write it. */
class MoveTest {
    private static final Path A = Path.of("/data/a").toAbsolutePath();
    private static final Path B = Path.of("/data/b").toAbsolutePath();
    private static final long STEP_MS = 50;
    private static final String[] SMALL_SEGMENTS = {"segment.index.bytes", "64", "index.interval.bytes", "0"};

    private SimulatedBroker broker = SimulatedBroker.start(2);
    private Requests requests = new Requests(broker);
    private int appended;

    @Test
    void theLogContinuesInTheOtherFolder() throws IOException {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(30);
        Path from = broker.partition("topic", 0).log().folder().getParent();
        assertThat(order("topic", 0, other(from))).isEqualTo(ErrorCode.NONE);
        assertThat(broker.partition("topic", 0).log().folder())
                .isEqualTo(other(from).resolve("topic-0"));
        append(5);
        assertThat(readAll()).isEqualTo(all());
        assertThat(reports(true)).isEmpty();
        broker.advance(200_000);
        assertThat(broker.disk.list(from)).noneMatch(name -> name.startsWith("topic"));
        startAgain(broker.disk.afterKill());
        assertThat(readAll()).isEqualTo(all());
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void recordsWrittenDuringTheMoveAreKept() {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(10);
        Path target = orderWithoutSettling();
        broker.runKeeper();
        for (int i = 0; i < 5; i++) {
            broker.turnShards();
            sendWithoutSettling();
        }
        assertThat(reports(true)).hasSize(1).allMatch(log -> log.offsetLag() > 0);
        broker.settle();
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(target);
        assertThat(readAll()).isEqualTo(all());
    }

    @Test
    void aRestartDuringTheMoveStartsItAgain() throws IOException {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        Path target = orderWithoutSettling();
        broker.runKeeper();
        broker.turnShards();
        assertThat(broker.disk.list(target)).anyMatch(name -> name.endsWith("-future"));
        startAgain(broker.disk.afterKill());
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(target);
        assertThat(readAll()).isEqualTo(all());
        broker.advance(200_000);
        assertThat(broker.disk.list(A)).noneMatch(name -> name.contains("-future"));
        assertThat(broker.disk.list(B)).noneMatch(name -> name.contains("-future"));
    }

    @Test
    void aFailedSwapLosesNoRecord() {
        Uuid topic = broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        Path from = broker.partition("topic", 0).log().folder().getParent();
        broker.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.FORCE && path.equals(from)
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());
        order("topic", 0, other(from));
        broker.advance(200_000);
        assertThat(broker.failures.lost())
                .containsOnlyOnce(new Assignment(broker.failures.dirs.getFirst().id(), topic, 0));
        startAgain(broker.disk.afterKill());
        assertThat(readAll()).isEqualTo(all());
    }

    @Test
    void aSwapThatCannotBeUndoneLosesNoRecord() {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        Path from = broker.partition("topic", 0).log().folder().getParent();
        boolean[] failed = {false};
        broker.disk.inject((operation, path) -> {
            failed[0] |= operation == SimulatedDisk.Operation.FORCE && path.equals(from);
            return failed[0] && path.startsWith(from)
                    ? Optional.of(new IOException("Input/output error"))
                    : Optional.empty();
        });
        order("topic", 0, other(from));
        broker.advance(200_000);
        broker.disk.heal();
        startAgain(broker.disk.afterKill());
        assertThat(readAll()).isEqualTo(all());
    }

    @Test
    void aMovedLogSurvivesTheFailureOfItsOldFolder() throws IOException {
        Uuid topic = broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        moveDuringFailureOf(broker.partition("topic", 0).log().folder().getParent());
        assertThat(broker.failures.dirs).hasSize(1);
        assertThat(broker.failures.lost())
                .isNotEmpty()
                .noneMatch(lost -> lost.topicId().equals(topic));
        assertThat(readAll()).isEqualTo(all());
        append(1);
    }

    @Test
    void theNewFolderIsReportedBeforeTheFailureOfTheOldOne() throws IOException {
        Uuid topic = broker.createTopic("topic", 1);
        broker.apply(new PartitionChangeRecord().topicId(topic).partitionId(0).directories(List.of(new Uuid(7, 7))));
        List<Integer> failuresBefore = new ArrayList<>();
        broker.service.reportMisplaced(replicas -> failuresBefore.add(broker.failures.dirs.size()));
        moveDuringFailureOf(broker.partition("topic", 0).log().folder().getParent());
        assertThat(broker.failures.dirs).hasSize(1);
        assertThat(failuresBefore).containsOnly(0);
    }

    @Test
    void aLogThatHasMovedToAFailedFolderIsReported() throws IOException {
        Uuid topic = broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        moveDuringFailureOf(other(broker.partition("topic", 0).log().folder().getParent()));
        Uuid failed = broker.failures.dirs.getFirst().id();
        assertThat(broker.failures.lost()).containsOnlyOnce(new Assignment(failed, topic, 0));
    }

    /** The log moves before the keeper, which owns the data folders, learns that {@code failing} has failed. */
    private void moveDuringFailureOf(Path failing) throws IOException {
        TopicPartition neighbour = neighbourOnAnotherShard(failing);
        Path target = orderWithoutSettling();
        broker.runKeeper();
        broker.disk.inject((operation, path) ->
                operation == SimulatedDisk.Operation.WRITE && path.startsWith(failing.resolve(neighbour.toString()))
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, neighbour.topic(), 0, Records.batch(broker.nowMs(), "lost")));
        for (int i = 0; i < 20; i++) {
            broker.turnShards();
            broker.runCopies();
        }
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(target);
        broker.settle();
    }

    /** Creates a partition in {@code dir}, but on another shard than the moving one. */
    private TopicPartition neighbourOnAnotherShard(Path dir) throws IOException {
        for (int i = 0; i < 16; i++) {
            TopicPartition neighbour = new TopicPartition("neighbour" + i, 0);
            broker.createTopic(neighbour.topic(), 1);
            boolean elsewhere = broker.service.partitions().ownerOf(neighbour)
                    != broker.service.partitions().ownerOf(new TopicPartition("topic", 0));
            if (elsewhere && broker.disk.exists(dir.resolve(neighbour.toString()))) {
                return neighbour;
            }
        }
        throw new AssertionError("no partition on another shard in " + dir);
    }

    @Test
    void deletingTheTopicDuringTheMoveLeavesNoFiles() throws IOException {
        Uuid id = broker.createTopic("topic", 1);
        append(20);
        orderWithoutSettling();
        broker.runKeeper();
        broker.turnShards();
        broker.deleteTopic(id);
        broker.advance(200_000);
        for (Path dir : List.of(A, B)) {
            assertThat(broker.disk.list(dir)).noneMatch(name -> name.startsWith("topic"));
        }
    }

    @Test
    void anInvalidPathIsAnUnknownFolder() {
        broker.createTopic("topic", 1);
        assertThat(order("topic", 0, "/data/\0")).isEqualTo(ErrorCode.LOG_DIR_NOT_FOUND);
    }

    @Test
    void ordersThatCannotBeCarriedOutAreRefused() {
        broker.createTopic("topic", 1);
        Path here = broker.partition("topic", 0).log().folder().getParent();
        assertThat(order("topic", 0, here)).isEqualTo(ErrorCode.NONE);
        assertThat(order("topic", 0, Path.of("/data/c"))).isEqualTo(ErrorCode.LOG_DIR_NOT_FOUND);
        assertThat(order("topic", 1, here)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(order("none", 0, here)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(order("t".repeat(240), 0, here)).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
    }

    @Test
    void aPartitionIsCreatedInTheFolderThatAnEarlierOrderChose() {
        for (int partition = 0; partition < 4; partition++) {
            assertThat(order("later", partition, B)).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }

        broker.createTopic("later", 4);

        for (int partition = 0; partition < 4; partition++) {
            assertThat(broker.partition("later", partition).log().folder().getParent())
                    .isEqualTo(B);
        }
    }

    @Test
    void deletedRecordsStayDeletedAfterAMove() {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        append(20);
        broker.partition("topic", 0).log().advanceLogStartOffset(13);
        Path from = broker.partition("topic", 0).log().folder().getParent();
        order("topic", 0, other(from));
        assertThat(broker.partition("topic", 0).log().logStartOffset()).isEqualTo(13);
        startAgain(broker.disk.afterKill());
        assertThat(broker.partition("topic", 0).log().logStartOffset()).isEqualTo(13);
        assertThat(broker.partition("topic", 0).log().highWatermark()).isEqualTo(20);
    }

    @Test
    void aMoveCancelsARunningCompaction() {
        createWithMuchToCompact();
        while (!broker.partition("topic", 0).log().isBusy()) {
            broker.advanceByOneStep(STEP_MS);
        }
        orderWithoutSettling();
        for (int i = 0; i < 4; i++) {
            broker.advanceByOneStep(STEP_MS);
        }
        assertThat(broker.partition("topic", 0).log().isBusy()).isFalse();
        assertThat(broker.partition("topic", 0).log().compactor().cleanedOffset())
                .isEmpty();
    }

    @Test
    void compactionWaitsForTheEndOfTheMove() {
        createWithMuchToCompact();
        // The cleaner's next search for dirty logs comes during the move.
        broker.advance(14_500);
        Path target = orderWithoutSettling();
        for (int i = 0; i < 1_000; i++) {
            broker.advanceByOneStep(STEP_MS);
        }
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(target);
        assertThat(broker.partition("topic", 0).log().compactor().cleanedOffset())
                .as("compacted in the new folder")
                .isPresent();
    }

    @Test
    void aDeletedKeyDoesNotReappearInTheCopy() {
        createCompacted();
        broker.setConfig("topic", "delete.retention.ms", "0");
        appendKeyed("deleted", "value");
        appendKeyed("other", "value");
        broker.holdCopies(true);
        // The move begins with the first piece of the log, which holds the record with the key "deleted". If compaction
        // removed the tombstone before the rest is copied, that record would stay in the copy.
        Path target = orderWithoutSettling();
        broker.settle();
        appendKeyed("deleted", null);
        compactTwice();
        broker.holdCopies(false);
        broker.advance(1_000);
        assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(target);
        compactTwice();
        assertThat(keys()).contains("other").doesNotContain("deleted");
    }

    @Test
    void aCompactedLogIsReadFromItsStartAfterEachMove() {
        createCompacted();
        appendKeyed("often", "value");
        compactTwice();
        appendKeyed("often", "value");
        compactTwice();
        assertThat(firstRecordFrom(0))
                .as("compaction has removed the first record")
                .isPositive();
        Set<String> before = keys();
        for (int move = 0; move < 3; move++) {
            Path from = broker.partition("topic", 0).log().folder().getParent();
            assertThat(order("topic", 0, other(from))).isEqualTo(ErrorCode.NONE);
            assertThat(broker.partition("topic", 0).log().folder().getParent()).isEqualTo(other(from));
            assertThat(broker.partition("topic", 0).log().logStartOffset()).isZero();
            assertThat(keys()).isEqualTo(before);
        }
    }

    private long firstRecordFrom(long offset) {
        return Records.batches(requests.read("topic", 0, offset).records())
                .getFirst()
                .baseOffset();
    }

    /** Fills many segments with superseded records, so that compaction takes many steps. */
    private void createWithMuchToCompact() {
        createCompacted();
        for (int i = 0; i < 200; i++) {
            appendKeyed(i % 4 == 0 ? "often" : "key " + i, "value");
        }
    }

    private void createCompacted() {
        broker.createTopic("topic", 1, SMALL_SEGMENTS);
        broker.setConfig("topic", "min.cleanable.dirty.ratio", "0.01");
        broker.setConfig("topic", "cleanup.policy", "compact");
    }

    /** Compacts the log twice, since tombstones are removed by the second compaction. */
    private void compactTwice() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 20; i++) {
                appendKeyed("key " + i, "value");
            }
            broker.advance(60_000);
        }
    }

    private void appendKeyed(String key, String value) {
        BatchBuilder batch = new BatchBuilder()
                .append(broker.nowMs(), Records.bytes(key), value == null ? null : Records.bytes(value));
        assertThat(requests.append("topic", 0, Records.records(batch)).errorCode())
                .isZero();
    }

    private Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        long next = 0;
        while (next < broker.partition("topic", 0).log().logEndOffset()) {
            List<RecordBatch> batches =
                    Records.batches(requests.read("topic", 0, next).records());
            assertThat(batches).as("batches from offset %d on", next).isNotEmpty();
            for (RecordBatch batch : batches) {
                try (RecordReader records = RecordReader.open(batch, 1 << 20)) {
                    records.forEachRemaining(record ->
                            keys.add(StandardCharsets.UTF_8.decode(record.key()).toString()));
                }
                next = batch.nextOffset();
            }
        }
        return keys;
    }

    /** After a loss of power or a kill at any moment, one of the two folders has all flushed records. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noFlushedRecordIsLostByACrashDuringTheMove(long seed) {
        // Ends with the first move that is complete before the crash.
        for (long crashIn = seed; ; crashIn += 3) {
            broker = SimulatedBroker.start(1);
            requests = new Requests(broker);
            appended = 0;
            broker.createTopic(
                    "topic", 1, "segment.index.bytes", "64", "index.interval.bytes", "0", "flush.messages", "1");
            append(12);
            broker.disk.crashIn(broker.disk.operations() + crashIn);
            try {
                order(
                        "topic",
                        0,
                        other(broker.partition("topic", 0).log().folder().getParent()));
                return;
            } catch (RuntimeException | Error died) {
                broker.disk.crashIn(Long.MAX_VALUE);
            }
            startAgain(crashIn % 2 == 0 ? broker.disk.afterPowerLoss() : broker.disk.afterKill());
            assertThat(readAll()).as("crashed in operation %d", crashIn).isEqualTo(all());
            append(1);
            assertThat(readAll()).isEqualTo(all());
        }
    }

    private void startAgain(SimulatedDisk left) {
        broker = broker.startAgain(left);
        requests = new Requests(broker);
    }

    private static Path other(Path dir) {
        return dir.equals(A) ? B : A;
    }

    private void append(int count) {
        for (int i = 0; i < count; i++) {
            String value = "value " + appended++;
            assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), value))
                            .errorCode())
                    .isZero();
        }
    }

    private void sendWithoutSettling() {
        String value = "value " + appended++;
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "topic", 0, Records.batch(broker.nowMs(), value)));
    }

    private List<String> all() {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < appended; i++) {
            all.add(i + ":value " + i);
        }
        return all;
    }

    private List<String> readAll() {
        List<String> all = new ArrayList<>();
        List<String> read;
        do {
            read = Records.values(requests.read("topic", 0, all.size()).records());
            all.addAll(read);
        } while (!read.isEmpty());
        return all;
    }

    /** Orders a move to the other data folder, but runs nothing yet. */
    private Path orderWithoutSettling() {
        Path target = other(broker.partition("topic", 0).log().folder().getParent());
        broker.send(new AlterReplicaLogDirsHandler(broker.service.moves()), 2, request("topic", 0, target.toString()));
        return target;
    }

    /** Orders the move of a replica to {@code dir}, and runs everything that is due. */
    private ErrorCode order(String topic, int partition, Path dir) {
        return order(topic, partition, dir.toString());
    }

    private ErrorCode order(String topic, int partition, String dir) {
        return ErrorCode.forCode(
                broker.call(new AlterReplicaLogDirsHandler(broker.service.moves()), 2, request(topic, partition, dir))
                        .results()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode());
    }

    private static AlterReplicaLogDirsRequest request(String topic, int partition, String dir) {
        return new AlterReplicaLogDirsRequest()
                .dirs(List.of(new AlterReplicaLogDir()
                        .path(dir)
                        .topics(List.of(
                                new AlterReplicaLogDirTopic().name(topic).partitions(List.of(partition))))));
    }

    /** Returns the unfinished copies of moving replicas if {@code futures} is true, and the other logs if not. */
    private List<LogDirReport.Log> reports(boolean futures) {
        List<LogDirReport.Log> found = new ArrayList<>();
        broker.service
                .reports()
                .request(
                        dirs -> dirs.forEach(dir -> dir.logs().stream()
                                .filter(log -> log.isFuture() == futures)
                                .forEach(found::add)),
                        failure -> {
                            throw new AssertionError(failure);
                        });
        for (int i = 0; i < 3; i++) {
            broker.runKeeper();
            broker.turnShards();
        }
        return found;
    }
}
