package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.broker.node.Traffic;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests the console with more groups than one request describes. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManyGroupsTest {
    private static final int GROUPS = 520;

    private Ottla broker;
    private ConsoleUser viewer;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("ottla.console.listener", ":0")
                .set("ottla.metrics.listener", "localhost:0")
                .set("ottla.metrics.series.max", "1000")
                .build());
        viewer = ConsoleUser.of(broker);
        Traffic.produce(broker);
        Traffic.produce(broker);
        for (int group = 0; group < GROUPS; group++) {
            Traffic.commit(broker, "g" + group, group == 99 ? 0 : 2);
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.deleteRecords(Map.of(new TopicPartition("t", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    @Test
    void allGroupsAreCounted() throws Exception {
        assertThat(viewer.get("/api/now").body()).contains(GROUPS + " groups");
        assertThat(viewer.get("/api/topics/t").body()).contains("\"readerCount\":" + GROUPS);
    }

    @Test
    void aSearchCoversAllNamesAndCountsOnlyMatches() throws Exception {
        assertThat(viewer.get("/api/groups?find=g99").body()).contains("\"found\":1,", "\"name\":\"g99\"");
        assertThat(viewer.get("/api/groups?find=none").body()).contains("\"found\":0,");
    }

    @Test
    void theLastGroupByNameIsShownAndComesFirstByItsLag() throws Exception {
        assertThat(viewer.get("/api/groups/g99").body()).contains("\"lag\":2");
        assertThat(viewer.get("/api/groups?limit=1").body()).contains("\"name\":\"g99\"");
    }

    @Test
    void aGroupBehindTheStartOfTheLogHasAnAge() throws Exception {
        assertThat(Scrapes.await(broker, "ottla_group_lag_seconds{group=\"g99\""))
                .filteredOn(line -> line.startsWith("ottla_group_lag_seconds"))
                .hasSize(GROUPS);
    }
}
