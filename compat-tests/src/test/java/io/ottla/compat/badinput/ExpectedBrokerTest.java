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
import org.junit.jupiter.api.Test;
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
        try (RawConnection connection = new RawConnection(target)) {
            ApiVersionsResponseData answer = ask(connection, "own".equals(cluster) ? clusterId() : cluster, node);

            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(expected);
            assertThat(answer.apiKeys().isEmpty()).isEqualTo(expected != Errors.NONE);
            assertThat(ask(connection, null, -1).errorCode()).isZero();
        }
    }

    /** The Java client may forget such a connection. Kafka leaves it open until {@code connections.max.idle.ms}. */
    @Test
    void onlyOttlaClosesAConnectionThatIsSilentAfterRebootstrapRequired() throws IOException {
        boolean isOttla = target.kind() == TargetKind.OTTLA;
        try (RawConnection connection = new RawConnection(target)) {
            ask(connection, "other", 1);

            assertThat(connection.answersWithin(isOttla ? 120_000 : 15_000)).isEqualTo(isOttla);
        }
    }

    private static ApiVersionsResponseData ask(RawConnection connection, String cluster, int node) throws IOException {
        var request = new ApiVersionsRequestData()
                .setClientSoftwareName("client")
                .setClientSoftwareVersion("1.0")
                .setClusterId(cluster)
                .setNodeId(node);
        connection.sendFrame(Requests.frame(ApiKeys.API_VERSIONS, VERSION, request));
        ByteBuffer response = connection.receiveFrame().orElseThrow();
        return new ApiVersionsResponseData(Requests.body(response, ApiKeys.API_VERSIONS, VERSION), (short) VERSION);
    }

    private String clusterId() {
        try (Admin admin = Clients.admin(target)) {
            return Clients.get(admin.describeCluster().clusterId());
        }
    }
}
