package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.remote.SavedState;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore from tiered storage refuses where applications would go wrong without an error. */
@Tag("full")
@Timeout(120)
class TieredGapsTest {
    @TempDir
    Path folder;

    private void loseCluster(Map<String, String> ofOrders, String otherTopic) throws Exception {
        Map<String, String> settings = new HashMap<>(ofOrders);
        settings.putAll(Map.of("remote.storage.enable", "true", "segment.bytes", "1048576", "retention.ms", "-1"));
        try (var old = new BrokerOnBucket(folder, builder -> builder.newClusterId("bG9zdC1jbHVzdGVyLWlkLQ"));
                var producer = old.producer(Map.of())) {
            var orders = new NewTopic("orders", 1, (short) 1).configs(settings);
            old.admin
                    .createTopics(List.of(orders, new NewTopic(otherTopic, 1, (short) 1)))
                    .all()
                    .get();
            BrokerOnBucket.send(producer);
            BrokerOnBucket.send(producer);
            old.commit("billing", 1);
            SavedState saved = new SavedState(old.bucket);
            Await.until(() -> !old.segments().isEmpty()
                    && saved.topics().size() == 2
                    && !saved.offsets(key -> {}).isEmpty());
        }
    }

    private void assertNeedsAcceptance(String gap) throws Exception {
        try (var fresh = new BrokerOnBucket(folder, builder -> builder)) {
            assertThat(fresh.restore().err()).contains("--accept " + gap);
            assertThat(fresh.admin.listTopics().names().get()).isEmpty();

            assertThat(fresh.restore("--accept", gap).exitCode()).isZero();
        }
    }

    @Test
    void recordsThatWouldBeDueEarlyStopTheRestore() throws Exception {
        loseCluster(Map.of("ottla.delivery.delay.ms", "3600000"), "other");

        assertNeedsAcceptance("topic:other,delayed:orders");
    }

    @Test
    void aTopicThatWouldBeEmptyStopsTheRestore() throws Exception {
        loseCluster(Map.of(), "prices");

        assertNeedsAcceptance("topic:prices");
    }

    @Test
    void aStreamsStateThatWouldBeEmptyStopsTheRestore() throws Exception {
        loseCluster(Map.of(), "billing-sums-changelog");

        assertNeedsAcceptance("topic:billing-sums-changelog");
    }
}
