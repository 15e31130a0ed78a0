package io.ottla.broker.api.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.discovery.Features.Levels;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests ApiVersions. The answer lists the APIs and features of the broker. In the expected lists, {@code 10: 0-6}
 * stands for versions 0 to 6 of the API with id 10. The ids are 0 for Produce, 10 for FindCoordinator and 18 for
 * ApiVersions.
 */
class ApiVersionsHandlerTest {
    private static final Features FEATURES = new Features(
            new TreeMap<>(Map.of(
                    "kraft.version", new Levels((short) 0, (short) 1),
                    "metadata.version", new Levels((short) 7, (short) 30))),
            new TreeMap<>(Map.of("kraft.version", (short) 1, "metadata.version", (short) 29)),
            123);

    private final ApiVersionsHandler handler = new ApiVersionsHandler(
            List.of(NoCoordinators.handler(), new UnusedProduceHandler()),
            new ApiVersionsHandler.Node("cluster", 3),
            () -> FEATURES);

    private ApiVersionsResponse call(int version, String softwareName, String softwareVersion) {
        ApiVersionsRequest request = new ApiVersionsRequest();
        if (version >= 3) {
            request.clientSoftwareName(softwareName).clientSoftwareVersion(softwareVersion);
        }
        return Calls.call(handler, version, request, ApiVersionsResponse::read);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void advertisesTheApisThatHaveHandlersInTheOrderOfTheirIds(int version) {
        ApiVersionsResponse response = call(version, "client", "1.0");

        assertThat(response.errorCode()).isZero();
        assertThat(response.apiKeys())
                .extracting(api -> api.apiKey() + ": " + api.minVersion() + "-" + api.maxVersion())
                .containsExactly("0: 0-13", "10: 0-6", "18: 0-5");
    }

    @Test
    void advertisesOnlyVersionsThatCanBeUsedNow() {
        ApiVersionsHandler limited = new ApiVersionsHandler(
                List.of(NoCoordinators.handler(), new UnusedProduceHandler()),
                new ApiVersionsHandler.Node("cluster", 3),
                () -> FEATURES,
                Optional.of((key, own) -> switch (key) {
                    case PRODUCE -> VersionRange.EMPTY;
                    case FIND_COORDINATOR -> own.intersect(new VersionRange(2, 4));
                    default -> own;
                }));

        ApiVersionsResponse response = Calls.call(
                limited,
                4,
                new ApiVersionsRequest().clientSoftwareName("client").clientSoftwareVersion("1"),
                ApiVersionsResponse::read);

        assertThat(response.apiKeys())
                .extracting(api -> api.apiKey() + ": " + api.minVersion() + "-" + api.maxVersion())
                .containsExactly("10: 2-4", "18: 0-5");
    }

    /** Clients that use version 3 cannot parse a feature whose lowest level is 0. */
    @ParameterizedTest
    @CsvSource({"3, metadata.version", "4, kraft.version metadata.version"})
    void featuresWithLevel0AreHiddenFromOldClients(int version, String names) {
        assertThat(call(version, "client", "1.0").supportedFeatures())
                .extracting(ApiVersionsResponse.SupportedFeatureKey::name)
                .containsExactly(names.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void listsTheFinalisedFeatures(int version) {
        ApiVersionsResponse response = call(version, "client", "1.0");

        assertThat(response.finalizedFeaturesEpoch()).isEqualTo(123);
        assertThat(response.zkMigrationReady()).isFalse();
        assertThat(response.finalizedFeatures())
                .extracting(
                        feature -> feature.name() + ": " + feature.minVersionLevel() + "-" + feature.maxVersionLevel())
                .containsExactly("kraft.version: 1-1", "metadata.version: 29-29");
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java, 4.4.0, true",
        "a, 1, true",
        "A.b-c, 0-1.x, true",
        "'', 1.0, false",
        "client, '', false",
        "-client, 1.0, false",
        "client., 1.0, false",
        "my client, 1.0, false",
        "client, 1_0, false",
        "clïent, 1.0, false"
    })
    void checksTheNameAndVersionOfTheClientsSoftware(String name, String version, boolean valid) {
        ErrorCode expected = valid ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
        assertThat(call(4, name, version).errorCode()).isEqualTo(expected.code());
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "null",
            value = {
                "null, -1, NONE",
                "cluster, 3, NONE",
                "cluster, 4, REBOOTSTRAP_REQUIRED",
                "other, 3, REBOOTSTRAP_REQUIRED",
                "cluster, -1, INVALID_REQUEST",
                "null, 3, INVALID_REQUEST"
            })
    void checksWhichBrokerTheClientExpects(String clusterId, int nodeId, ErrorCode expected) {
        ApiVersionsRequest request = new ApiVersionsRequest()
                .clientSoftwareName("client")
                .clientSoftwareVersion("1")
                .clusterId(clusterId)
                .nodeId(nodeId);

        ApiVersionsResponse response = Calls.call(handler, 5, request, ApiVersionsResponse::read);

        assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(expected);
        assertThat(response.apiKeys().isEmpty()).isEqualTo(expected != ErrorCode.NONE);
    }

    private static final class UnusedProduceHandler implements ApiHandler<ProduceRequest, ProduceResponse> {
        @Override
        public ApiKey key() {
            return ApiKey.PRODUCE;
        }

        @Override
        public Permit<ProduceRequest, ProduceResponse> permit(RequestContext context, ProduceRequest request) {
            return Permit.whole();
        }

        @Override
        public ProduceRequest read(WireReader body, int version) {
            throw new AssertionError("not called");
        }

        @Override
        public void handle(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
            throw new AssertionError("not called");
        }
    }
}
