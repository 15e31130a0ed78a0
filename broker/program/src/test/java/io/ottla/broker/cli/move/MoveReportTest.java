package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MoveReportTest {
    private final SortedMap<String, Short> levels = new TreeMap<>(Map.of("metadata.version", (short) 21));
    private final Map<String, String> set = new TreeMap<>();
    private final Map<String, String> defaults = new TreeMap<>();
    private final List<ClusterFacts.Topic> topics = new ArrayList<>();
    private int fetchVersion = 17;

    private String report(boolean hasObstacles) {
        List<ClusterFacts.Broker> brokers = Stream.of(1, 2)
                .map(id -> new ClusterFacts.Broker(
                        id, VersionRange.of(0, fetchVersion), new ClusterFacts.Configs(set, defaults)))
                .toList();
        MoveReport report = new MoveReport(new ClusterFacts(levels, brokers, topics));
        String text = String.join("\n", report.lines());
        assertThat(report.hasObstacles()).as(text).isEqualTo(hasObstacles);
        return text;
    }

    @Test
    void allPlugInsAreListedOnceWithTheirBrokers() {
        List<String> keys = List.of(
                "authorizer.class.name",
                "create.topic.policy.class.name",
                "ssl.engine.factory.class",
                "listener.name.sasl_ssl.plain.sasl.server.callback.handler.class");
        set.put("listeners", "SASL_SSL://:9092");
        keys.forEach(key -> set.put(key, "com.example.Own"));

        assertThat(report(true))
                .contains(keys.stream().map(key -> "To do: Give " + key).toList())
                .contains("Obstacle for broker 1, broker 2:")
                .endsWith("Obstacles: 4");
    }

    @Test
    void ignoredSettingsNewDefaultsAndFewReplicasAreOnlyNotes() {
        set.put("metric.reporters", "com.example.Own");
        defaults.put("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        topics.add(new ClusterFacts.Topic("tight", 2, 2, Map.of("message.format.version", "3.0")));
        topics.add(new ClusterFacts.Topic("fine", 3, 2, Map.of("segment.bytes", "1000")));

        assertThat(report(false))
                .contains("metric.reporters is ignored", "becomes 3600000", "to spare", "message.format.version")
                .doesNotContain("fine");
    }

    @Test
    void unsupportedLevelsComeWithTheirCommands() {
        levels.putAll(Map.of("metadata.version", (short) 5, "future.version", (short) 1));

        assertThat(report(true))
                .contains("upgrade --feature metadata.version=7", "downgrade --feature future.version=0");
    }

    @Test
    void zooKeeperAndOldReleasesAreObstacles() {
        levels.clear();
        fetchVersion = 16;

        assertThat(report(true)).contains("ZooKeeper", "too old");
    }

    @Test
    void tieredTopicsNeedKafkasTopicOfSegments() {
        IntStream.range(0, 12)
                .forEach(i ->
                        topics.add(new ClusterFacts.Topic("t" + i, 3, 1, Map.of("remote.storage.enable", "true"))));

        assertThat(report(true)).contains("topic t9 and 2 more:", "__remote_log_metadata");

        topics.add(new ClusterFacts.Topic("__remote_log_metadata", 3, 1, Map.of()));

        assertThat(report(false)).contains("compressed or encrypted");
    }
}
