package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single broker that gets another data folder. Its metadata log stays where it is. */
@Timeout(60)
class ReplacedFolderTest {
    /** A version in which a Metadata request names its topics. So the broker can create a missing one. */
    private static final int BY_NAME = 12;

    /** A broker that does not wait for the leader may still have one in time, but hardly in each start. */
    private static final int REPLACEMENTS = 5;

    @TempDir
    private Path data;

    @Test
    void thePartitionsHaveALeaderInTheNewFolderWhenTheBrokerIsReady() throws IOException {
        try (Ottla broker = start("first")) {
            while (!hasLeader("topic", broker)) {
                Thread.onSpinWait();
            }
        }
        for (int folder = 0; folder < REPLACEMENTS; folder++) {
            try (Ottla broker = start("next-" + folder)) {
                assertThat(hasLeader("topic", broker)).isTrue();
            }
        }
    }

    private Ottla start(String logDir) {
        return Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .set("log.dirs", data.resolve(logDir).toString())
                .set("metadata.log.dir", data.resolve("metadata").toString())
                .build());
    }

    /** Creates the topic if it is missing, and tells if its partition has a leader. */
    private static boolean hasLeader(String topic, Ottla broker) throws IOException {
        int port = broker.endpoints().getFirst().port();
        try (FrameClient client = new FrameClient(new InetSocketAddress("localhost", port))) {
            MetadataRequest ask = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name(topic)));
            client.send(Calls.request(ApiKey.METADATA, BY_NAME, 1, ask));
            List<MetadataResponsePartition> partitions = Calls.response(
                            client.read(), ApiKey.METADATA, BY_NAME, 1, MetadataResponse::read)
                    .topics()
                    .getFirst()
                    .partitions();
            return !partitions.isEmpty() && partitions.getFirst().leaderId() >= 0;
        }
    }
}
