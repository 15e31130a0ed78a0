package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.config.ConfigOfThisBroker;
import io.ottla.broker.api.config.IncrementalAlterConfigsHandler;
import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests requests that a broker answers itself, without the active controller. */
class ForwardingHandlerTest {
    private static final int VERSION = 1;
    private static final int BROKER_ID = 2;
    private static final byte LOGGERS = 8;

    @Test
    void changesOfLogLevelsNeedNoActiveController() {
        BrokerConfigs file = BrokerConfigs.of(Map.of());
        DecidingController controller = new DecidingController(file);
        IncrementalAlterConfigsHandler handler = new IncrementalAlterConfigsHandler(
                controller, new ConfigOfThisBroker(BROKER_ID, file, controller::image), LogLevels.ofThisProcess());
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                .resources(List.of(
                        new AlterConfigsResource().resourceType(LOGGERS).resourceName(Integer.toString(BROKER_ID))));

        IncrementalAlterConfigsResponse response = Calls.call(
                new ForwardingHandler<>(handler, null, null, null),
                VERSION,
                request,
                IncrementalAlterConfigsResponse::read);

        assertThat(response.responses()).hasSize(1);
        assertThat(response.responses().getFirst().errorCode()).isZero();
    }
}
