package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.message.DescribeQuorumResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what the page about the cluster tells of the controllers. */
@Timeout(120)
class InquiriesTest {
    private static String page(OttlaCluster cluster, int timeoutMs) {
        Endpoint at = cluster.broker(1).endpoints().getFirst();
        ClusterClient.Home home =
                new ClusterClient.Home(1, new InetSocketAddress(at.host(), at.port()), new LongAdder());
        try (ClusterClient client = new ClusterClient(home, timeoutMs)) {
            return Inquiries.addTo(new JsonObject().put("cluster", "c"), client).toString();
        }
    }

    @Test
    void aControllerThatHasEndedIsSilent() {
        DescribeQuorumResponse answer = new DescribeQuorumResponse()
                .topics(List.of(new DescribeQuorumResponse.TopicData()
                        .partitions(List.of(new DescribeQuorumResponse.PartitionData()
                                .leaderId(1)
                                .highWatermark(50)
                                .currentVoters(List.of(
                                        new DescribeQuorumResponse.ReplicaState()
                                                .replicaId(1)
                                                .logEndOffset(50)
                                                .lastFetchTimestamp(60_000),
                                        new DescribeQuorumResponse.ReplicaState()
                                                .replicaId(2)
                                                .logEndOffset(40)
                                                .lastFetchTimestamp(20_000)))))));

        assertThat(Inquiries.addControllers(new JsonObject(), answer).toString())
                .contains("{\"id\":1,\"behind\":0,\"silentMs\":0}", "{\"id\":2,\"behind\":10,\"silentMs\":40000}");
    }

    @Test
    void thePageRemainsWithoutAnActiveController() {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            assertThat(page(cluster, 15_000)).contains("\"moves\":[]", "\"controllerProblem\":null");
            cluster.stop(2);
            cluster.stop(3);
            String alone = page(cluster, 100);
            // The active controller resigns when it has not heard of the others for a while.
            while (alone.contains("\"controllerProblem\":null")) {
                alone = page(cluster, 100);
            }

            assertThat(alone).contains("\"cluster\":\"c\"", "\"controllerProblem\":\"No active");
        }
    }
}
