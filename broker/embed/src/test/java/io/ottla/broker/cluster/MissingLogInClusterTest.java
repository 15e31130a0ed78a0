package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.CreateTopicsResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A partition's folder disappears while the whole cluster is down. */
@Timeout(300)
@Tag("full")
class MissingLogInClusterTest {
    @TempDir
    private Path folder;

    @Test
    void theBrokerReportsTheMissingFolder() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            CreateTopicsRequest request = new CreateTopicsRequest()
                    .timeoutMs(60_000)
                    .topics(List.of(
                            new CreatableTopic().name("lost").numPartitions(1).replicationFactor((short) 1)));
            cluster.nodes.getFirst().askBroker(ApiKey.CREATE_TOPICS, 7, request, CreateTopicsResponse::read);
            cluster.nodes.forEach(ClusterNode::close);
            for (ClusterNode node : cluster.nodes) {
                loseLog(node.data());
            }

            try (LogLines log = new LogLines("io.ottla.broker.data.logs.MissingLogs")) {
                cluster.startAll(ClusterNode::start);
                assertThat(log.warnings())
                        .singleElement()
                        .asString()
                        .startsWith("Found no log for 1 partitions, such as lost-0.");
            }
        }
    }

    private void loseLog(Path data) throws IOException {
        if (Files.exists(data.resolve("lost-0"))) {
            Files.move(data.resolve("lost-0"), folder.resolve("lost-0"));
        }
    }
}
