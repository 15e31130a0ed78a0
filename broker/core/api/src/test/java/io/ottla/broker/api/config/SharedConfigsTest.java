package io.ottla.broker.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.control.link.SharedHandler;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.AlterConfigsRequest;
import io.ottla.wire.message.AlterConfigsResponse;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that a change of configurations has the same result in two clusters. In one, a single node is both broker and
 * controller. In the other, the broker and the active controller are different nodes.
 */
class SharedConfigsTest {
    private static final int VERSION = 1;
    private static final int BROKER_ID = 2;

    /** Types and names of resources. Type 2 is a topic, 4 a broker and 8 a broker's loggers; 3 does not exist. */
    private static final List<Map.Entry<Integer, String>> RESOURCES = List.of(
            Map.entry(2, "t"),
            Map.entry(2, "missing"),
            Map.entry(3, "of an unknown type"),
            Map.entry(4, "2"),
            Map.entry(4, "1"),
            Map.entry(4, ""),
            Map.entry(8, "1"),
            Map.entry(8, "2"));

    private final BrokerConfigs file = SingleNode.configs();
    /** The controller of the single node. */
    private final DecidingController single = controller();
    /** The active controller of the other cluster. */
    private final DecidingController active = controller();

    private DecidingController controller() {
        DecidingController controller = new DecidingController(file);
        controller.addTopic("t");
        controller.addBroker(1, "PLAINTEXT");
        controller.addBroker(BROKER_ID, "PLAINTEXT");
        return controller;
    }

    private ConfigOfThisBroker ownConfig(DecidingController controller) {
        return new ConfigOfThisBroker(BROKER_ID, file, controller::image);
    }

    /** Handles the request in two steps, first on the broker, then on the active controller. */
    private static <Q extends ApiMessage, R extends ApiMessage> R callBoth(
            SharedHandler<Q, R> broker, ApiHandler<Q, R> controller, Q request, Calls.ResponseReader<R> reader) {
        SharedHandler.ControllerPart<Q, R> forController = broker.doOwnPart(Calls.context(VERSION), request);
        return forController.complete().apply(Calls.call(controller, VERSION, forController.request(), reader));
    }

    @Test
    void incrementalChangesHaveTheSameResultOnOneOrTwoNodes() {
        LogLevels levels = LogLevels.ofThisProcess();
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .resources(RESOURCES.stream()
                        .map(resource -> new IncrementalAlterConfigsRequest.AlterConfigsResource()
                                .resourceType(resource.getKey().byteValue())
                                .resourceName(resource.getValue())
                                .configs(List.of(new IncrementalAlterConfigsRequest.AlterableConfig()
                                        .name("message.max.bytes")
                                        .value("5000"))))
                        .toList());

        IncrementalAlterConfigsResponse expected = Calls.call(
                new IncrementalAlterConfigsHandler(single, ownConfig(single), levels),
                VERSION,
                request,
                IncrementalAlterConfigsResponse::read);
        IncrementalAlterConfigsResponse response = callBoth(
                new IncrementalAlterConfigsHandler(active, ownConfig(active), levels),
                IncrementalAlterConfigsHandler.ofController(
                        active, ownConfig(active), levels, CordonCheck.DONE_BY_BROKER),
                request,
                IncrementalAlterConfigsResponse::read);

        assertThat(response).isEqualTo(expected);
        assertThat(active.image().configs()).isEqualTo(single.image().configs());
        assertThat(active.image().configs().ofBroker(BROKER_ID)).containsEntry("message.max.bytes", "5000");
    }

    @Test
    void replacementsHaveTheSameResultOnOneOrTwoNodes() {
        AlterConfigsRequest request = new AlterConfigsRequest()
                .resources(RESOURCES.stream()
                        .map(resource -> new AlterConfigsRequest.AlterConfigsResource()
                                .resourceType(resource.getKey().byteValue())
                                .resourceName(resource.getValue())
                                .configs(List.of(new AlterConfigsRequest.AlterableConfig()
                                        .name("message.max.bytes")
                                        .value("5000"))))
                        .toList());

        AlterConfigsResponse expected = Calls.call(
                new AlterConfigsHandler(single, ownConfig(single)), VERSION, request, AlterConfigsResponse::read);
        AlterConfigsResponse response = callBoth(
                new AlterConfigsHandler(active, ownConfig(active)),
                new AlterConfigsHandler(active, CordonCheck.DONE_BY_BROKER),
                request,
                AlterConfigsResponse::read);

        assertThat(response).isEqualTo(expected);
        assertThat(active.image().configs()).isEqualTo(single.image().configs());
        assertThat(active.image().configs().ofBroker(BROKER_ID)).containsEntry("message.max.bytes", "5000");
    }
}
