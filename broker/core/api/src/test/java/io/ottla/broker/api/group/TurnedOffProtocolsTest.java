package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sharegroup.ShareGroupHandlers;
import io.ottla.broker.api.streams.StreamsHandlers;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the newer protocols of groups in a cluster without their features, such as one that Kafka 3.9 has formatted. */
class TurnedOffProtocolsTest {
    static Stream<ApiHandler<?, ?>> handlers() {
        Supplier<ClusterImage> images = () -> ClusterImage.empty("cluster");
        ConsumerProtocol consumers = new ConsumerProtocol(true, images);
        return Stream.of(
                        List.<ApiHandler<?, ?>>of(
                                new ConsumerGroupHeartbeatHandler(null, consumers, null),
                                new ConsumerGroupDescribeHandler(null, consumers)),
                        ShareGroupHandlers.of(null, null, null, images),
                        StreamsHandlers.of(null, BrokerConfigs.of(Map.of()), images))
                .flatMap(List::stream);
    }

    @ParameterizedTest
    @MethodSource("handlers")
    void theProtocolIsCheckedBeforeTheRequestAndTheRights(ApiHandler<?, ?> handler) {
        assertThat(handler.permit(Calls.context(0, new GivenRights()), null))
                .isEqualTo(new Permit.Refused<>(ErrorCode.UNSUPPORTED_VERSION));
    }
}
