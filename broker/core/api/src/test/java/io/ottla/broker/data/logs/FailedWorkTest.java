package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.Invariant;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests what happens when work on a log's files fails although the disk works, for example for lack of memory. All
 * waiting requests must be answered, and other logs must not be affected.
 */
class FailedWorkTest {
    private static final String MARKER = ".kafka_cleanshutdown";

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);

    @Test
    void aProducerThatWaitsForTheFailedFlushIsRefused() {
        broker.createTopic("safe", 1, "flush.messages", "1");
        broker.createTopic("other", 1);
        breakFlushesOf("safe");
        assertThat(append("safe")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(broker.failures.dirs).isEmpty();
        assertThat(append("other")).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFolderWithAFailedLastFlushIsNotMarkedAsClean() throws IOException {
        broker.createTopic("topic", 1);
        broker.createTopic("elsewhere", 1);
        append("topic");
        Path dir = dirOf("topic");
        Path otherDir = dirOf("elsewhere");
        breakFlushesOf("topic");
        broker.stop();
        assertThat(broker.disk.list(dir)).doesNotContain(MARKER);
        assertThat(broker.disk.list(otherDir)).contains(MARKER);
    }

    /** The last flush could not write the leader epochs. The next start must not trust their old file. */
    @Test
    void aFolderWithAPostponedLastFlushIsNotMarkedAsClean() throws IOException {
        broker.createTopic("topic", 1);
        append("topic");
        Path dir = dirOf("topic");
        broker.disk.inject((operation, path) ->
                operation == Operation.CREATE && path.getFileName().toString().startsWith("leader-epoch")
                        ? Optional.of(new OutOfFilesException("Too many open files", null))
                        : Optional.empty());
        broker.stop();
        assertThat(broker.disk.list(dir)).doesNotContain(MARKER);
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void aBrokenInvariantTakesOnlyOnePartitionOffline() {
        broker.createTopic("topic", 1);
        broker.createTopic("other", 1);
        Path folder = broker.partition("topic", 0).log().folder();
        broker.disk.inject((operation, path) -> {
            Invariant.check(operation != Operation.WRITE || !path.startsWith(folder), "the test allows this write");
            return Optional.empty();
        });
        assertThat(append("topic")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        broker.disk.heal();
        assertThat(append("topic")).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(append("other")).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void failedWorkOnADeletedLogLeavesTheNextTopicOfItsNameOnline() {
        Uuid id = broker.createTopic("topic", 1);
        Partition deleted = broker.partition("topic", 0);
        broker.deleteTopic(id);
        broker.createTopic("topic", 1);

        ShardWiring wiring = broker.service.partitions().wiringOf(deleted.name());
        wiring.shard()
                .sendEvenIfFull(turn ->
                        wiring.failures().guarded(deleted, turn, () -> Invariant.check(false, "the work succeeds")));
        broker.settle();

        assertThat(append("topic")).isEqualTo(ErrorCode.NONE);
    }

    private void breakFlushesOf(String topic) {
        Path folder = broker.partition(topic, 0).log().folder();
        broker.disk.inject((operation, path) -> {
            if (operation == Operation.FORCE && path.startsWith(folder)) {
                throw new OutOfMemoryError("of the test");
            }
            return Optional.empty();
        });
    }

    private Path dirOf(String topic) {
        return broker.partition(topic, 0).log().folder().getParent();
    }

    private ErrorCode append(String topic) {
        return ErrorCode.forCode(
                requests.append(topic, 0, Records.batch(broker.nowMs(), "x")).errorCode());
    }
}
