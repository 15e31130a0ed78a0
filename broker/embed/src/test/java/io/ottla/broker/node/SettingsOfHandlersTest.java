package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import io.ottla.wire.message.GetTelemetrySubscriptionsRequest;
import io.ottla.wire.message.GetTelemetrySubscriptionsResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests keys that a node passes straight from its file to a handler. */
@Timeout(60)
class SettingsOfHandlersTest {

    @Test
    void aClientLearnsTheConfiguredSizeOfItsPushes() throws IOException {
        ApiKey api = ApiKey.GET_TELEMETRY_SUBSCRIPTIONS;
        try (Ottla broker = startWith("telemetry.max.bytes", "4321");
                FrameClient client = connect(broker)) {
            client.send(Calls.request(api, 0, 1, new GetTelemetrySubscriptionsRequest()));

            var response = Calls.response(client.read(), api, 0, 1, GetTelemetrySubscriptionsResponse::read);
            assertThat(response.telemetryMaxBytes()).isEqualTo(4321);
        }
    }

    @Test
    void aProtocolOfGroupsThatIsNotListedIsRefused() throws IOException {
        ApiKey api = ApiKey.CONSUMER_GROUP_HEARTBEAT;
        try (Ottla broker = startWith("group.coordinator.rebalance.protocols", "classic");
                FrameClient client = connect(broker)) {
            client.send(Calls.request(api, 1, 1, new ConsumerGroupHeartbeatRequest().groupId("g")));

            var response = Calls.response(client.read(), api, 1, 1, ConsumerGroupHeartbeatResponse::read);
            assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        }
    }

    private static Ottla startWith(String key, String value) {
        return Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set(key, value)
                .build());
    }

    private static FrameClient connect(Ottla broker) throws IOException {
        return new FrameClient(
                new InetSocketAddress("localhost", broker.endpoints().getFirst().port()));
    }
}
