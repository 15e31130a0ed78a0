package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** KIP-1066: cordoned folders get no new partitions. */
@Timeout(60)
class CordonedBrokerTest {
    /** In this version, Metadata requests contain the names of topics. */
    private static final int BY_NAME = 12;

    @Test
    void noTopicIsCreatedWhereAllFoldersAreCordoned(@TempDir Path data) throws IOException {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .data(data)
                .set("cordoned.log.dirs", "*")
                .build();
        try (Ottla broker = Ottla.start(settings);
                FrameClient client = new FrameClient(new InetSocketAddress(
                        "localhost", broker.endpoints().getFirst().port()))) {
            MetadataRequest create = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("t")));
            client.send(Calls.request(ApiKey.METADATA, BY_NAME, 1, create));
            MetadataResponse response =
                    Calls.response(client.read(), ApiKey.METADATA, BY_NAME, 1, MetadataResponse::read);

            assertThat(ErrorCode.forCode(response.topics().getFirst().errorCode()))
                    .isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);
        }
    }
}
