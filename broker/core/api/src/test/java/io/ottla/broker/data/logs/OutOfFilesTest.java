package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests a broker whose process cannot open more files. Requests fail or wait until files can be opened again. No data
 * folder goes offline.
 */
class OutOfFilesTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @Test
    void recordsAreRefusedUntilFilesCanBeOpened() {
        broker.createTopic("topic", 1);
        assertThat(append("topic")).isEqualTo(ErrorCode.NONE);
        allowOpenFiles(0);
        assertThat(append("topic")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(requests.read("topic", 0, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        // Long enough for every periodic task to meet the shortage.
        broker.advance(700_000);
        assertThat(broker.failures.dirs).isEmpty();

        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(append("topic")).isEqualTo(ErrorCode.NONE);
        assertThat(Records.values(requests.read("topic", 0, 0).records())).hasSize(2);
    }

    @Test
    void aProducerIsAnsweredWhenThePostponedFlushSucceeds() {
        broker.createTopic("safe", 1, "flush.messages", "1");
        broker.createTopic("topic", 1);
        // Enough for the log's file, but not for the fsync of its folder.
        allowOpenFiles(1);
        var answered = broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(-1, "safe", 0, Records.batch(broker.nowMs(), "x")));
        broker.settle();
        allowOpenFiles(Integer.MAX_VALUE);
        broker.advance(2_000);
        assertThat(answered.response()
                        .responses()
                        .getFirst()
                        .partitionResponses()
                        .getFirst()
                        .errorCode())
                .isZero();
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void aFailedFlushIsTriedOnceASecondWhateverTheNumberOfWaitingProducers() {
        broker.createTopic("safe", 1, "flush.messages", "1");
        int[] tries = {0};
        broker.disk.inject((operation, path) -> {
            // The first flush of a log creates this file, so each attempt fails here.
            if (operation == Operation.CREATE && path.getFileName().toString().startsWith("leader-epoch")) {
                tries[0]++;
                return Optional.of(new OutOfFilesException("Too many open files", null));
            }
            return Optional.empty();
        });
        for (int i = 0; i < 10; i++) {
            broker.send(
                    requests.produce,
                    Requests.PRODUCE,
                    Requests.produceRequest(-1, "safe", 0, Records.batch(broker.nowMs(), "x")));
            broker.advance(50);
        }
        broker.advance(1_000);
        tries[0] = 0;
        for (int i = 0; i < 30; i++) {
            broker.advance(100);
        }
        assertThat(tries[0]).isBetween(2, 3);
    }

    @Test
    void aTopicCreatedWithoutFilesWorksOnceFilesCanBeOpened() {
        allowOpenFiles(0);
        broker.createTopic("topic", 1);
        assertThat(append("topic")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        allowOpenFiles(Integer.MAX_VALUE);
        broker.advance(5_000);
        assertThat(append("topic")).isEqualTo(ErrorCode.NONE);
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void theFolderOfADeletedTopicIsRemovedOnceFilesCanBeOpened() throws IOException {
        Uuid id = broker.createTopic("topic", 1);
        append("topic");
        Path dir = broker.partition("topic", 0).log().folder().getParent();
        allowOpenFiles(0);
        broker.deleteTopic(id);
        allowOpenFiles(Integer.MAX_VALUE);
        assertThat(broker.disk.list(dir)).anyMatch(name -> name.startsWith("topic-0"));

        broker.advance(120_000);

        assertThat(broker.disk.list(dir)).noneMatch(name -> name.startsWith("topic-0"));
    }

    /** Sets the limit. Closes the logs' files first, so that the broker must open them again. */
    private void allowOpenFiles(int most) {
        broker.service
                .partitions()
                .wiringOf(broker.shards.all().getFirst())
                .environment()
                .files()
                .closeAll();
        broker.disk.limitOpenFiles(most);
    }

    private ErrorCode append(String topic) {
        return ErrorCode.forCode(
                requests.append(topic, 0, Records.batch(broker.nowMs(), "x")).errorCode());
    }
}
