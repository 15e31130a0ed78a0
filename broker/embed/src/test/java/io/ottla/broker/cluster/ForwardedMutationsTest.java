package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code controller_mutation_rate} at the active controller's own broker, and at those that forward to it. */
@Tag("full")
class ForwardedMutationsTest {
    private static final String CLIENT = "hasty";
    private static final short WITH_QUOTA_ERROR = 6;
    private static final short WITHOUT_QUOTA_ERROR = 5;

    @Test
    void allBrokersChargeTheSameQuota() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of("client-id", CLIENT)),
                            List.of(new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001)))))
                    .all()
                    .get();
            List<String> brokers = List.of(cluster.bootstrapServers().split(",", -1));

            AbstractResponse first = create(brokers.getFirst(), "first", WITH_QUOTA_ERROR);
            assertThat(first.errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(first.throttleTimeMs()).isZero();
            for (String broker : brokers) {
                AbstractResponse refused = create(broker, "second", WITH_QUOTA_ERROR);
                assertThat(refused.errorCounts()).containsOnlyKeys(Errors.THROTTLING_QUOTA_EXCEEDED);
                assertThat(refused.throttleTimeMs()).isBetween(900_000, 1_000_000);
            }
            AbstractResponse old = create(brokers.getLast(), "second", WITHOUT_QUOTA_ERROR);
            assertThat(old.errorCounts()).containsOnlyKeys(Errors.NONE);
            assertThat(old.throttleTimeMs()).isBetween(1_900_000, 2_000_000);
        }
    }

    private static AbstractResponse create(String broker, String topic, short version) throws IOException {
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(new CreatableTopic().setName(topic).setNumPartitions(1).setReplicationFactor((short) 1));
        var header = new RequestHeader(ApiKeys.CREATE_TOPICS, version, CLIENT, 1);
        byte[] frame = Utils.toArray(new CreateTopicsRequest(request, version).serializeWithHeader(header));
        URI address = URI.create("//" + broker);
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.setSoTimeout(60_000);
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(frame.length);
            out.write(frame);
            var in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        }
    }
}
