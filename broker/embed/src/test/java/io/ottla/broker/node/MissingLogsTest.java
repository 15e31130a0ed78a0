package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warning about missing logs, when {@code log.dirs} names fewer data folders than at the last start. */
@Timeout(60)
class MissingLogsTest {
    /** The version of the Metadata request. The request names a topic, and the broker creates that topic. */
    private static final int BY_NAME = 12;

    @TempDir
    private Path data;

    @Test
    void partitionsWithoutALogAreReportedOnce() throws IOException {
        Path first = data.resolve("first");
        Path second = data.resolve("second");
        try (Ottla broker = start(first + "," + second)) {
            create("topic", broker);
        }
        assertThat(second.resolve("topic-1")).isDirectory();

        assertThat(warningsOfStart(first.toString()))
                .singleElement()
                .asString()
                .matches(
                        "Found no log for 2 partitions, such as topic-[0-3]\\. These have no other replica, .* to log.dirs again");
        assertThat(warningsOfStart(first.toString()))
                .as("warnings of the next start")
                .isEmpty();
    }

    @Test
    void aFolderWithoutLogsIsDroppedSilently() throws IOException {
        Path first = data.resolve("first");
        try (Ottla broker = start(first.toString())) {
            create("topic", broker);
        }
        start(first + "," + data.resolve("second")).close();

        assertThat(warningsOfStart(first.toString())).isEmpty();
    }

    private static List<String> warningsOfStart(String logDirs) {
        try (LogLines log = new LogLines("io.ottla.broker.data.logs.MissingLogs")) {
            start(logDirs).close();
            return log.warnings();
        }
    }

    private static Ottla start(String logDirs) {
        return Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .set("log.dirs", logDirs)
                .set("num.partitions", "4")
                .build());
    }

    private static void create(String topic, Ottla broker) throws IOException {
        int port = broker.endpoints().getFirst().port();
        try (FrameClient client = new FrameClient(new InetSocketAddress("localhost", port))) {
            MetadataRequest create = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name(topic)));
            client.send(Calls.request(ApiKey.METADATA, BY_NAME, 1, create));
            client.read();
        }
    }
}
