package io.ottla.broker.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.UnregisterBrokerRequest;
import io.ottla.wire.message.UnregisterBrokerResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests UnregisterBroker, which removes a broker from the metadata. */
class UnregisterBrokerTest {
    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

    private UnregisterBrokerResponse unregister(int id) {
        return Calls.call(
                new UnregisterBrokerHandler(controller),
                0,
                new UnregisterBrokerRequest().brokerId(id),
                UnregisterBrokerResponse::read);
    }

    @Test
    void aBrokerCannotBeUnregisteredTwice() {
        controller.addFencedBroker(3);
        assertThat(unregister(3)).isEqualTo(new UnregisterBrokerResponse().errorMessage(null));
        assertThat(controller.image().nodes().broker(3)).isNull();

        UnregisterBrokerResponse again = unregister(3);
        assertThat(again.errorCode()).isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED.code());
        assertThat(again.errorMessage()).isEqualTo("Broker ID 3 is not currently registered");
    }
}
