package io.ottla.compat.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * From version 5 on, an ApiVersions request can name the cluster and the node that the client expects to reach. The
 * request must name both or neither. If it names neither, the cluster is null and the node is -1.
 */
class ExpectedBrokerTest extends OnBothTargets {
    private static final int VERSION = 5;

    @ParameterizedTest
    @CsvSource(
            nullValues = "null",
            value = {
                "null, -1, NONE",
                "own, 1, NONE",
                "own, 7, REBOOTSTRAP_REQUIRED",
                "other, 1, REBOOTSTRAP_REQUIRED",
                "own, -1, INVALID_REQUEST",
                "null, 1, INVALID_REQUEST"
            })
    void onlyAClientThatExpectsThisBrokerOrNoneIsServed(String cluster, int node, Errors expected) throws IOException {
        var request = new ApiVersionsRequestData()
                .setClientSoftwareName("client")
                .setClientSoftwareVersion("1.0")
                .setClusterId("own".equals(cluster) ? clusterId() : cluster)
                .setNodeId(node);
        try (RawConnection connection = new RawConnection(target)) {
            connection.sendFrame(Requests.frame(ApiKeys.API_VERSIONS, VERSION, request));
            ByteBuffer response = connection.receiveFrame().orElseThrow();
            var answer = new ApiVersionsResponseData(
                    Requests.body(response, ApiKeys.API_VERSIONS, VERSION), (short) VERSION);
            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(expected);
            assertThat(answer.apiKeys().isEmpty()).isEqualTo(expected != Errors.NONE);

            boolean isClosed = expected == Errors.REBOOTSTRAP_REQUIRED && target.kind() == TargetKind.OTTLA;
            if (!isClosed) {
                connection.sendFrame(Requests.frame(ApiKeys.API_VERSIONS, VERSION, request));
            }
            assertThat(connection.receiveFrame().isEmpty()).isEqualTo(isClosed);
        }
    }

    private String clusterId() {
        try (Admin admin = Clients.admin(target)) {
            return Clients.get(admin.describeCluster().clusterId());
        }
    }
}
