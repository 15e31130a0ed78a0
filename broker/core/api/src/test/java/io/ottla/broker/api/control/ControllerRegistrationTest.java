package io.ottla.broker.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ControllerRegistrationRequest;
import io.ottla.wire.message.ControllerRegistrationResponse;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests ControllerRegistration. A controller reports its addresses and features to the active controller. */
class ControllerRegistrationTest {
    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

    private ErrorCode register() {
        ControllerRegistrationResponse response = Calls.call(
                new ControllerRegistrationHandler(controller),
                0,
                new ControllerRegistrationRequest().controllerId(2).incarnationId(new Uuid(1, 2)),
                ControllerRegistrationResponse::read);
        return ErrorCode.forCode(response.errorCode());
    }

    @Test
    void aControllerIsRegistered() {
        assertThat(register()).isEqualTo(ErrorCode.NONE);
        assertThat(controller.image().nodes().controllers()).containsOnlyKeys(2);
    }

    @Test
    void anOldClusterDoesNotKnowRegistrationsOfControllers() {
        controller.apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(MetadataVersion.LOWEST));
        assertThat(register()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(controller.image().nodes().controllers()).isEmpty();
    }
}
