package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.badinput.RawConnection;
import io.ottla.compat.badinput.Requests;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both listeners of a cluster's node offer exactly the APIs and versions of Kafka's. */
class OfferedApisTest {
    /** Ottla's brokers describe their logs by this API, if the controller lists it. Kafka's nodes ignore it. */
    private static final short LOG_REPORTS = 28_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void bothListenersOfferWhatKafkaDoes(TargetKind kind) throws IOException {
        try (Target node = kind.create(TargetSettings.in(folder).withOpenController())) {
            node.start();

            assertThat(offered(node, node.settings().controllerPort()))
                    .filteredOn(api -> api.apiKey() != LOG_REPORTS)
                    .containsExactlyElementsOf(ServedApis.at(ListenerType.CONTROLLER));
            assertThat(offered(node, node.settings().port()))
                    .containsExactlyElementsOf(ServedApis.at(ListenerType.BROKER));
        }
    }

    private static List<ApiVersion> offered(Target node, int port) throws IOException {
        try (RawConnection connection = new RawConnection(node, port)) {
            connection.sendFrame(Requests.frame(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData()));
            var body = Requests.body(connection.receiveFrame().orElseThrow(), ApiKeys.API_VERSIONS, 0);
            return List.copyOf(new ApiVersionsResponseData(body, (short) 0).apiKeys());
        }
    }
}
