package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.LogLines;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A dynamic setting takes effect, or the operator learns that it does not. */
@Tag("full")
@Isolated("reads the log and counts the threads of this JVM")
class DynamicSettingsTest {
    private static final String WATCH = "io.ottla.broker.node.IgnoredKeysWatch";
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void theLogAndTheStatusNameAKeyWithoutEffectUntilItIsDeleted() throws Exception {
        try (LogLines log = new LogLines(WATCH);
                Ottla broker = Ottla.start()) {
            String servers = broker.bootstrapServers();
            change(servers, ALL_BROKERS, "log.retention.ms", "1000000");
            change(servers, ALL_BROKERS, "num.network.threads", "5");
            change(servers, ALL_BROKERS, "log.retention.ms", "2000000");

            assertThat(log.warnings()).singleElement().asString().contains("no effect", "num.network.threads");
            assertThat(StatusRun.until(0, "ignores 1 dynamic setting", servers)).contains("num.network.threads");

            change(servers, ALL_BROKERS, "num.network.threads", null);
            assertThat(StatusRun.of(servers).output()).doesNotContain("dynamic setting");
        }
    }

    @Test
    void eachStartNamesTheStoredKeysWithoutEffect() throws Exception {
        try (Ottla broker = Ottla.start(inFolder())) {
            change(broker.bootstrapServers(), ALL_BROKERS, "num.io.thraeds", "9");
            change(
                    broker.bootstrapServers(),
                    new ConfigResource(ConfigResource.Type.GROUP, "g"),
                    "streams.num.warmup.replicas",
                    "1");
            create(broker.bootstrapServers(), new NewTopic("a", 1, (short) 1).configs(Map.of("preallocate", "true")));
            create(broker.bootstrapServers(), new NewTopic("b", 1, (short) 1).configs(Map.of("preallocate", "true")));
            create(broker.bootstrapServers(), new NewTopic("c", 1, (short) 1).configs(Map.of("preallocate", "false")));
        }
        try (LogLines log = new LogLines(WATCH)) {
            Ottla.start(inFolder()).close();

            assertThat(log.warnings())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("num.io.thraeds"),
                            line -> assertThat(line).endsWith("preallocate, of the topics a, b"),
                            line -> assertThat(line).endsWith("streams.num.warmup.replicas, of the group g"));
        }
    }

    @Test
    void followersTakeANewNumberOfFetchersAtOnceAndAfterARestart() throws Exception {
        try (OttlaCluster cluster =
                OttlaCluster.start(List.of(0, 0), (id, settings) -> settings.set("ottla.shards", "4"))) {
            create(cluster.bootstrapServers(), new NewTopic("copied", Map.of(0, List.of(1, 2))));
            awaitFetchers(cluster, 1);

            change(cluster.bootstrapServers(), ALL_BROKERS, "num.replica.fetchers", "2");
            awaitFetchers(cluster, 2);

            cluster.stop(2);
            cluster.restart(2);
            awaitFetchers(cluster, 2);
        }
    }

    @Test
    void aDynamicNumberOfRecoveryThreadsHoldsForTheNextStart() throws Exception {
        try (Ottla broker = Ottla.start(inFolder())) {
            create(broker.bootstrapServers(), new NewTopic("many", 20, (short) 1));
            change(broker.bootstrapServers(), ALL_BROKERS, "num.recovery.threads.per.data.dir", "4");
        }
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        try (Ottla broker = Ottla.start(inFolder())) {
            Await.until(
                    WITHIN,
                    () -> "four recovery threads of " + broker.bootstrapServers(),
                    () -> Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> !earlier.contains(thread)
                                            && thread.getName().startsWith("ottla-recovery"))
                                    .count()
                            == 4);
        }
    }

    private Settings inFolder() {
        return Settings.builder().listen("localhost", 0).data(folder).build();
    }

    private static void awaitFetchers(OttlaCluster cluster, int count) {
        Await.until(
                WITHIN,
                () -> count + " fetchers on broker 2",
                () -> cluster.broker(2).metrics().snapshot().stream()
                        .anyMatch(new Sample.Level(MetricName.of("replica_fetchers"), count)::equals));
    }

    private static void create(String servers, NewTopic topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    /** @param value null to delete the key */
    private static void change(String servers, ConfigResource resource, String key, String value) throws Exception {
        var operation = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.incrementalAlterConfigs(
                            Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), operation))))
                    .all()
                    .get();
        }
    }
}
