package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("full")
@Timeout(180)
class MoveCheckOfClusterTest {
    @Test
    void aStoppedNodeOfThreeIsAnObstacle() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            String first = cluster.broker(1).bootstrapServers();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", first))) {
                admin.createTopics(List.of(
                                new NewTopic("alone", Map.of(0, List.of(3))),
                                new NewTopic("shared", Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
                Await.until(() -> admin.listTopics().names().get().size() == 2);
                assertThat(MoveCheckRun.expecting(0, first))
                        .contains("Brokers: 3.", "needs a heap of 64 MB", "No obstacle");

                cluster.stop(3);
                Await.until(() -> admin.describeCluster().nodes().get().size() == 2);
            }

            assertThat(MoveCheckRun.expecting(1, first))
                    .contains("Broker 3 is down. The controller", "This concerns alone-0", "This concerns shared-0")
                    .contains("Obstacles: 3");
        }
    }
}
