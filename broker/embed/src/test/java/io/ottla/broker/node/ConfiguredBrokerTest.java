package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a single broker starts its group and transaction coordinators. Each test has other settings. */
@Timeout(120)
class ConfiguredBrokerTest {
    private static final int VERSION = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;

    @TempDir
    private Path data;

    @Test
    void aFileWithListenersAndFoldersIsEnough() throws IOException {
        assertThatCoordinatorsAreThere(Map.of());
    }

    @Test
    void settingsOfALargerClusterAreAccepted() throws IOException {
        assertThatCoordinatorsAreThere(Map.of(
                "offsets.topic.replication.factor", "3",
                "transaction.state.log.replication.factor", "3",
                "transaction.state.log.min.isr", "2",
                "default.replication.factor", "3",
                "min.insync.replicas", "2"));
    }

    /**
     * As in Kafka, a task with an interval of zero is not repeated. Only the log cleaner still runs. It searches for
     * dirty logs every millisecond.
     */
    @Test
    void intervalsOfZeroAreAccepted() throws IOException {
        assertThatCoordinatorsAreThere(Map.of(
                "log.flush.offset.checkpoint.interval.ms", "0",
                "log.flush.start.offset.checkpoint.interval.ms", "0",
                "log.flush.scheduler.interval.ms", "0",
                "replica.high.watermark.checkpoint.interval.ms", "0",
                "log.cleaner.backoff.ms", "0"));
    }

    private void assertThatCoordinatorsAreThere(Map<String, String> more) throws IOException {
        Map<String, String> file = new LinkedHashMap<>(more);
        file.put("listeners", "PLAINTEXT://localhost:0");
        file.put("log.dirs", data.toString());
        // Saves time. By default, each of these topics has 50 partitions.
        file.put("offsets.topic.num.partitions", "1");
        file.put("transaction.state.log.num.partitions", "1");
        try (Ottla broker = Ottla.start(Settings.builder(file).build());
                FrameClient client = new FrameClient(new InetSocketAddress(
                        "localhost", broker.endpoints().getFirst().port()))) {
            for (byte type : new byte[] {GROUP, TRANSACTION}) {
                FindCoordinatorRequest find =
                        new FindCoordinatorRequest().keyType(type).coordinatorKeys(List.of("mine"));
                client.send(Calls.request(ApiKey.FIND_COORDINATOR, VERSION, 1, find));
                FindCoordinatorResponse found = Calls.response(
                        client.read(), ApiKey.FIND_COORDINATOR, VERSION, 1, FindCoordinatorResponse::read);
                assertThat(found.coordinators().getFirst().errorCode()).isZero();
            }
        }
    }
}
