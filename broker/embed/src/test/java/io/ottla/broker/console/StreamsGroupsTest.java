package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A streams group, as the console and the metrics show it. */
@Tag("full")
@Timeout(120)
class StreamsGroupsTest {
    @Test
    void itsMembersAndItsLagAreShown() throws Exception {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", ":0")
                .set("ottla.metrics.listener", "localhost:0")
                .build();
        var reading = new StreamsGroupHeartbeatRequest.Subtopology()
                .subtopologyId("0")
                .sourceTopics(List.of("t"));
        var join = new StreamsGroupHeartbeatRequest()
                .groupId("app")
                .memberId("thread-1")
                .processId("process")
                .rebalanceTimeoutMs(60_000)
                .topology(new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(reading)))
                .activeTasks(List.of())
                .standbyTasks(List.of())
                .warmupTasks(List.of());
        try (Ottla broker = Ottla.start(settings);
                ClusterClient client = new ClusterClient(CensusTest.home(broker))) {
            Traffic.produce(broker);
            Traffic.commit(broker, "app", 0);
            client.askOnce(1, join, StreamsGroupHeartbeatResponse.class);

            assertThat(ConsoleUser.of(broker).get("/api/groups/app").body())
                    .contains("\"type\":\"streams\"", "thread-1", "\"lag\":1");
            Scrapes.await(broker, "ottla_group_lag_records{group=\"app\",topic=\"t\"} 1");
        }
    }
}
