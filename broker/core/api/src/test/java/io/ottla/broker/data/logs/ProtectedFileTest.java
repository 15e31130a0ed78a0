package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests what a failure on the disk takes offline. A file without write permission takes only its partition offline. A
 * failed write takes the whole data folder offline.
 */
class ProtectedFileTest {
    private static final String SEGMENT = "00000000000000000000.log";

    private final SimulatedBroker broker = SimulatedBroker.start(1);

    @Test
    void onlyThePartitionOfTheFileIsOfflineAfterAStop() {
        Path file = protectedFile();
        broker.stop();
        SimulatedDisk left = broker.disk.afterKill();
        left.protect(file, true);
        assertOnlyPartition0IsOffline(broker.startAgain(left));
    }

    @Test
    void onlyThePartitionOfTheFileIsOfflineAfterAKill() {
        Path file = protectedFile();
        SimulatedDisk left = broker.disk.afterKill();
        left.protect(file, true);
        assertOnlyPartition0IsOffline(broker.startAgain(left));
    }

    /** Creates four partitions, two in each data folder, and returns a segment file of the first. */
    private Path protectedFile() {
        broker.createTopic("topic", 4);
        for (int partition = 0; partition < 4; partition++) {
            append(broker, partition);
        }
        return broker.partition("topic", 0).log().folder().resolve(SEGMENT);
    }

    private static void assertOnlyPartition0IsOffline(SimulatedBroker started) {
        assertThat(append(started, 0)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        // Every periodic task runs in this time.
        started.advance(700_000);
        for (int partition = 1; partition < 4; partition++) {
            assertThat(append(started, partition)).isEqualTo(ErrorCode.NONE);
        }
        assertThat(started.failures.dirs).isEmpty();
    }

    @Test
    void deletingTheTopicOfTheFileKeepsTheFolderOnline() {
        Path file = protectedFile();
        broker.disk.protect(file, true);
        broker.deleteTopic(broker.partition("topic", 0).topicId());
        broker.advance(120_000);
        assertThat(broker.failures.dirs).isEmpty();
    }

    @Test
    void theFailureOfTheLastFolderIsReportedWithItsReason() {
        broker.createTopic("topic", 4);
        broker.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());
        append(broker, 0);
        assertThat(broker.failures.last).isEmpty();
        for (int partition = 1; partition < 4; partition++) {
            append(broker, partition);
        }
        assertThat(broker.failures.last.orElseThrow()).hasMessageContaining("Input/output error");
    }

    private static ErrorCode append(SimulatedBroker broker, int partition) {
        Requests requests = new Requests(broker);
        return ErrorCode.forCode(requests.append("topic", partition, Records.batch(broker.nowMs(), "x"))
                .errorCode());
    }
}
