package io.ottla.broker.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListConfigResourcesRequest;
import io.ottla.wire.message.ListConfigResourcesResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests ListConfigResources, which lists the resources that have a configuration. */
class ListConfigResourcesTest {

    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
    private final ListConfigResourcesHandler handler = new ListConfigResourcesHandler(controller::image);

    ListConfigResourcesTest() {
        controller.addTopic("b");
        controller.addTopic("a");
        controller.addBroker(1, "PLAINTEXT");
        // Not listed: broker 2 lacks the listener PLAINTEXT of the test's client, and broker 3 is fenced.
        controller.addBroker(2, "OTHER");
        controller.addFencedBroker(3);
        controller.set(new ConfigResource(ConfigResource.Type.GROUP, "g"), "consumer.session.timeout.ms", "50000");
        controller.set(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "m"), "interval.ms", "1000");
    }

    /**
     * Returns the type and the name of each listed resource, such as {@code 2 a} for topic a. The types are 2 for
     * topics, 4 for brokers, 8 for the loggers of brokers, 16 for subscriptions to client metrics and 32 for groups.
     */
    private List<String> list(int version, List<Byte> types) {
        ListConfigResourcesResponse response = Calls.call(
                handler,
                version,
                new ListConfigResourcesRequest().resourceTypes(types),
                ListConfigResourcesResponse::read);
        assertThat(response.errorCode()).isZero();
        return response.configResources().stream()
                .map(resource -> resource.resourceType() + " " + resource.resourceName())
                .toList();
    }

    @Test
    void withoutTypesAllResourcesAreListed() {
        assertThat(list(1, List.of())).containsExactlyInAnyOrder("2 a", "2 b", "4 1", "8 1", "16 m", "32 g");
    }

    @Test
    void onlyRequestedTypesAreListed() {
        assertThat(list(1, List.of((byte) 2, (byte) 32))).containsExactlyInAnyOrder("2 a", "2 b", "32 g");
    }

    @Test
    void version0ListsOnlyClientMetricsSubscriptions() {
        assertThat(list(0, List.of())).containsExactly("16 m");
    }

    @Test
    void anUnknownTypeIsRefused() {
        ListConfigResourcesResponse response = Calls.call(
                handler,
                1,
                new ListConfigResourcesRequest().resourceTypes(List.of((byte) 3)),
                ListConfigResourcesResponse::read);
        assertThat(response.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
        assertThat(response.configResources()).isEmpty();
    }
}
