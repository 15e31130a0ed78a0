package io.ottla.broker.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.BrokerRegistrationRequest;
import io.ottla.wire.message.BrokerRegistrationRequest.Feature;
import io.ottla.wire.message.BrokerRegistrationResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests BrokerRegistration, by which a broker joins the cluster. */
class BrokerRegistrationTest {
    private final BrokerRegistrationHandler handler =
            new BrokerRegistrationHandler(new DecidingController(BrokerConfigs.of(Map.of())));

    private static BrokerRegistrationRequest broker(int lowest, int highest) {
        return new BrokerRegistrationRequest()
                .brokerId(3)
                .clusterId("cluster")
                .logDirs(List.of(new Uuid(1, 2)))
                .features(List.of(new Feature()
                        .name("metadata.version")
                        .minSupportedVersion((short) lowest)
                        .maxSupportedVersion((short) highest)));
    }

    @Test
    void aRangeOfLevelsMustNotBeEmptyOrNegative() {
        assertThat(handler.refusal(broker(1, 30))).isEqualTo(ErrorCode.NONE);
        assertThat(handler.refusal(broker(2, 1))).isEqualTo(ErrorCode.INVALID_REGISTRATION);
        assertThat(handler.refusal(broker(-1, 1))).isEqualTo(ErrorCode.INVALID_REGISTRATION);
    }

    @Test
    void brokersThatMigrateFromZooKeeperAreRefused() {
        assertThat(handler.refusal(broker(1, 30).isMigratingZkBroker(true)))
                .isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED);
    }

    @Test
    void theControllersErrorIsPassedOn() {
        BrokerRegistrationResponse response =
                Calls.call(handler, 4, broker(1, 30).clusterId("another"), BrokerRegistrationResponse::read);
        assertThat(response.errorCode()).isEqualTo(ErrorCode.INCONSISTENT_CLUSTER_ID.code());
        assertThat(response.brokerEpoch()).isEqualTo(-1);
    }
}
