package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the limits on connections can be changed while the broker runs. */
@Timeout(60)
class ConnectionLimitsTest {
    private static final byte BROKER = 4;

    @Test
    void aChangedLimitHoldsAtOnceAndAfterARestart(@TempDir Path data) throws IOException {
        Settings settings = Settings.builder().listen("localhost", 0).data(data).build();
        try (Ottla broker = Ottla.start(settings);
                FrameClient first = connect(broker)) {
            set(first, "max.connections.per.ip", "1");

            try (FrameClient second = connect(broker)) {
                assertThat(second.isClosedByBroker()).isTrue();
            }
        }
        try (Ottla broker = Ottla.start(settings)) {
            FrameClient first = connect(broker);
            try (first;
                    FrameClient second = connect(broker)) {
                assertThat(second.isClosedByBroker()).isTrue();
            }
        }
    }

    private static FrameClient connect(Ottla broker) throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }

    private static void set(FrameClient client, String key, String value) throws IOException {
        AlterableConfig config = new AlterableConfig().name(key).value(value);
        AlterConfigsResource allBrokers =
                new AlterConfigsResource().resourceType(BROKER).resourceName("").configs(List.of(config));
        client.send(Calls.request(
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                1,
                1,
                new IncrementalAlterConfigsRequest().resources(List.of(allBrokers))));
        IncrementalAlterConfigsResponse response = Calls.response(
                client.read(), ApiKey.INCREMENTAL_ALTER_CONFIGS, 1, 1, IncrementalAlterConfigsResponse::read);
        assertThat(response.responses().getFirst().errorCode()).isZero();
    }
}
