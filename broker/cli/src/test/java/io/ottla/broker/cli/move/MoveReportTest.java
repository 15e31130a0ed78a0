package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.SafeDefaults;
import io.ottla.wire.api.VersionRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoveReportTest {
    private final SortedMap<String, Short> levels = new TreeMap<>(Map.of("metadata.version", (short) 21));
    private final Map<String, String> set = new TreeMap<>();
    private final Map<String, String> defaults = new TreeMap<>();
    private final Set<String> dynamicKeys = new TreeSet<>();
    private final List<ClusterFacts.Topic> topics = new ArrayList<>();
    private int fetchVersion = 17;

    private String report(boolean hasObstacles) {
        List<ClusterFacts.Broker> brokers = Stream.of(1, 2)
                .map(id -> new ClusterFacts.Broker(
                        id, VersionRange.of(0, fetchVersion), new ClusterFacts.Configs(set, defaults, dynamicKeys)))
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
    void tunedInternalsNewDefaultsAndFewReplicasAreOnlyNotes() {
        set.put("num.io.threads", "16");
        set.put("rsm.config.chunk.size", "");
        dynamicKeys.addAll(List.of("background.threads", "num.network.threads"));
        defaults.put("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        topics.add(new ClusterFacts.Topic("tight", 2, 2, Map.of("preallocate", "true")));
        topics.add(new ClusterFacts.Topic("fine", 3, 2, Map.of("segment.bytes", "1000")));

        assertThat(report(false))
                .contains("num.io.threads", "background.threads", "num.network.threads", "preallocate")
                .contains("becomes 3600000", "to spare")
                .doesNotContain("fine");
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper.connection.timeout.ms, 18000",
        "inter.broker.protocol.version, 3.9",
        "log.message.format.version, 3.9",
        "confluent.support.metrics.enable, false",
        "confluent.license.topic.replication.factor, 1",
        "max.request.size, 1048576",
        "logs.dir, /opt/bitnami/kafka/logs"
    })
    void aLeftoverInTheFileIsOnlyANote(String key, String value) {
        set.put(key, value);

        assertThat(report(false)).contains("Note", key);
    }

    @Test
    void eachDefaultThatChangesIsListedWithTheWayBack() {
        List<SafeDefaults.Row> rows = SafeDefaults.inForce(Map.of());
        assertThat(report(false))
                .contains("ottla.defaults=kafka")
                .contains(rows.stream().map(SafeDefaults.Row::change).toList());

        set.put(rows.getFirst().key(), rows.getFirst().value());
        assertThat(report(false)).doesNotContain(rows.getFirst().change());
    }

    @Test
    void storedLeftoversAreOnlyNotes() {
        dynamicKeys.add("log.message.downconversion.enable");
        topics.add(new ClusterFacts.Topic("old", 3, 1, Map.of("message.format.version", "3.0")));

        assertThat(report(false))
                .contains("log.message.downconversion.enable has no effect", "message.format.version has no effect");
    }

    @Test
    void theKeysOfConfigProvidersAreNotCalledIgnored() {
        set.put("config.providers", "env");
        set.put("config.providers.env.class", "");

        assertThat(report(false)).doesNotContain("Note");
    }

    @Test
    void leftoversHideNoObstacle() {
        set.put("inter.broker.protocol.version", "3.9");
        set.put("log.message.timestamp.difference.max.ms", "1000");
        set.put("zookeeper.metadata.migration.enable", "true");

        assertThat(report(true))
                .contains("remove log.message.timestamp.difference.max.ms,", "migration from ZooKeeper")
                .endsWith("Obstacles: 2");
    }

    @ParameterizedTest
    @CsvSource({
        "metric.reporters, com.example.Own",
        "replica.selector.class, com.example.Own",
        "group.consumer.assignors, 'uniform,com.example.Own'",
        "transaction.two.phase.commit.enable, true",
        "confluent.balancer.enable, true",
        "key.of.a.newer.kafka, ''"
    })
    void aKeyThatWouldLoseItsEffectIsAnObstacle(String key, String value) {
        set.put(key, value);

        assertThat(report(true))
                .contains("To do: Correct or remove " + key)
                .doesNotContain("Note")
                .endsWith("Obstacles: 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener.name.a.plain.sasl.jaas.config", "listeners", "key.of.a.newer.kafka"})
    void aDynamicKeyThatTheBrokerDoesNotFollowIsAnObstacle(String key) {
        dynamicKeys.add(key);

        assertThat(report(true)).contains("would ignore the dynamic key " + key);
    }

    @Test
    void dynamicKeysThatTheBrokerFollowsPass() {
        set.putAll(Map.of("leader.replication.throttled.rate", "1000", "log.retention.ms", "1000"));
        dynamicKeys.addAll(set.keySet());
        dynamicKeys.add("listener.name.a.ssl.keystore.password");

        assertThat(report(false)).doesNotContain("Note");
    }

    @Test
    void anUnknownKeyOfATopicIsAnObstacle() {
        topics.add(new ClusterFacts.Topic("old", 3, 1, Map.of("message.timestamp.difference.max.ms", "1000")));

        assertThat(report(true)).contains("topic old", "message.timestamp.difference.max.ms");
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
