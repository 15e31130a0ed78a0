package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.api.log.DeleteRecordsHandler;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.cut.LogCuts;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DeleteRecordsRequest;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.ottla.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests moving a log to another data folder. The log keeps its start offset. It also keeps the file with the records
 * that a recovery has cut off.
 */
class MoveKeepsLogFilesTest {
    private static final int PIECE_BYTES = 1 << 20;
    private static final TopicPartition PARTITION = new TopicPartition("topic", 0);

    private SimulatedBroker broker = SimulatedBroker.start(1);
    private Requests requests = new Requests(broker);

    @Test
    void theFileOfRecordsCutOffByRecoveryMovesToo() throws IOException {
        broker.createTopic("topic", 1);
        append(10, "value");
        Path log = folder().resolve("00000000000000000000.log");
        SimulatedDisk left = broker.disk.afterKill();
        // Byte 100 is in the second of the ten batches.
        left.flipBit(log, 8 * 100);
        startAgain(left);
        assertThat(cutFiles()).hasSize(1);

        order(other(folder().getParent()));
        broker.advance(200_000);

        assertThat(cutFiles()).hasSize(1);
    }

    private List<String> cutFiles() throws IOException {
        return broker.disk.list(folder()).stream()
                .filter(name -> name.contains(".cut-"))
                .toList();
    }

    @Test
    void recordsDeletedDuringTheMoveStayDeletedAfterAKill() {
        long operations = Long.MAX_VALUE;
        for (long crashIn = 1; crashIn < operations; crashIn++) {
            broker = SimulatedBroker.start(1);
            requests = new Requests(broker);
            broker.createTopic("topic", 1);
            append(20, "x".repeat(PIECE_BYTES / 15));
            broker.holdCopies(true);
            order(other(folder().getParent()));
            broker.runCopies();
            deleteRecordsBefore(13);
            broker.holdCopies(false);
            long before = broker.disk.operations();
            broker.disk.crashIn(before + crashIn);
            try {
                broker.advance(1_000);
                operations = broker.disk.operations() - before;
            } catch (RuntimeException | Error died) {
                broker.disk.crashIn(Long.MAX_VALUE);
            }
            startAgain(broker.disk.afterKill());
            assertThat(broker.partition("topic", 0).log().logStartOffset())
                    .as("killed in operation %d", crashIn)
                    .isEqualTo(13);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aNewTopicOfTheSameNameStartsAtZeroInEitherFolder(int others) {
        // A new log goes to the data folder with the fewest logs. So these topics decide which folder "topic" gets.
        for (int i = 0; i < others; i++) {
            broker.createTopic("other" + i, 1);
        }
        Uuid first = broker.createTopic("topic", 1);
        append(20, "value");
        deleteRecordsBefore(13);
        broker.holdCopies(true);
        order(other(folder().getParent()));
        deleteRecordsBefore(15);
        broker.deleteTopic(first);
        broker.createTopic("topic", 1);
        append(5, "new");

        startAgain(broker.disk.afterKill());

        assertThat(broker.partition("topic", 0).log().logStartOffset()).isZero();
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(5);
    }

    private void deleteRecordsBefore(long offset) {
        broker.call(
                new DeleteRecordsHandler(broker.service.partitions(), broker.service.logStarts()),
                2,
                new DeleteRecordsRequest()
                        .topics(List.of(new DeleteRecordsTopic()
                                .name("topic")
                                .partitions(List.of(new DeleteRecordsPartition()
                                        .partitionIndex(0)
                                        .offset(offset))))));
        assertThat(broker.partition("topic", 0).log().logStartOffset()).isEqualTo(offset);
    }

    private void append(int count, String value) {
        for (int i = 0; i < count; i++) {
            assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), value))
                            .errorCode())
                    .isEqualTo(ErrorCode.NONE.code());
        }
    }

    private void order(Path target) {
        broker.service.moves().order(List.of(new ReplicaMoves.Order(PARTITION, target.toString())), codes -> {});
        broker.settle();
    }

    private Path folder() {
        return broker.partition("topic", 0).log().folder();
    }

    private static Path other(Path dir) {
        return dir.resolveSibling(dir.endsWith("a") ? "b" : "a");
    }

    private void startAgain(SimulatedDisk left) {
        broker = broker.startAgain(left);
        requests = new Requests(broker);
    }

    @Test
    void theFileOfACutDuringTheMoveMovesToo() throws IOException {
        broker.createTopic("topic", 1);
        append(20, "x".repeat(PIECE_BYTES / 15));
        Path target = other(folder().getParent());
        broker.holdCopies(true);
        order(target);
        broker.runCopies();
        LogCuts cuts = broker.partition("topic", 0).log().cuts();
        CutTask task = cuts.begin(19, CutFile.Reason.DIVERGED, broker.nowMs());
        task.run(broker.disk);
        cuts.finish(task, broker.nowMs());
        cuts.complete();
        broker.holdCopies(false);
        broker.advance(1_000);

        assertThat(folder().getParent()).isEqualTo(target);
        assertThat(cutFiles()).hasSize(1);
        assertThat(broker.partition("topic", 0).log().cuts().files()).isEqualTo(cuts.files());
    }
}
