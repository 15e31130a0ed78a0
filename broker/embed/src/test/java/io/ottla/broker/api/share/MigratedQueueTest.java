package io.ottla.broker.api.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A share group from a time with Kafka's defaults and features gets the safe defaults, and keeps its position. */
@Timeout(120)
@Tag("full")
class MigratedQueueTest {
    private static final List<String> JOBS = List.of("jobs");

    private static Settings.Builder in(Path folder) {
        return DefaultQueue.withDefaults(
                Settings.builder().listen("localhost", 0).data(folder));
    }

    @Test
    void aGroupKeepsItsPositionAndGainsDeadLetters(@TempDir Path folder) throws Exception {
        try (Ottla broker =
                Ottla.start(in(folder).set("ottla.defaults", "kafka").build())) {
            DefaultQueue queue = DefaultQueue.at(broker.bootstrapServers());
            queue.create("jobs");
            queue.send("jobs", "skipped");
            queue.startAtTheEnd("jobs");
            try (Admin admin = queue.admin()) {
                var levelOne = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
                admin.updateFeatures(Map.of("share.version", levelOne), new UpdateFeaturesOptions())
                        .all()
                        .get();
            }
        }

        try (Ottla broker = Ottla.start(in(folder).build())) {
            DefaultQueue queue = DefaultQueue.at(broker.bootstrapServers());
            queue.send("jobs", "bad", "good");

            assertThat(queue.work(JOBS, 2, job -> job.equals("bad") ? REJECT : ACCEPT))
                    .containsExactly("bad", "good");
            assertThat(queue.first("dlq.of.jobs").value()).isEqualTo("bad");
        }
    }
}
