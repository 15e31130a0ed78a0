package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a broker's defaults and limits for groups have the same effect as in Kafka. */
class GroupDefaultsLikeReferenceTest {

    static List<Map<String, String>> files() {
        return List.of(
                Map.of(),
                Map.of("group.consumer.max.heartbeat.interval.ms", "4999"),
                Map.of("group.consumer.heartbeat.interval.ms", "4999"),
                Map.of("group.consumer.heartbeat.interval.ms", "15001"),
                Map.of("group.consumer.session.timeout.ms", "44999"),
                Map.of("group.consumer.max.session.timeout.ms", "44999"),
                Map.of("group.consumer.session.timeout.ms", "60001"),
                Map.of("group.consumer.min.session.timeout.ms", "5000", "group.consumer.session.timeout.ms", "5000"),
                Map.of("group.consumer.assignment.interval.ms", "15001"),
                Map.of("group.consumer.min.assignment.interval.ms", "1001"),
                Map.of("group.share.heartbeat.interval.ms", "15001"),
                Map.of("group.share.max.session.timeout.ms", "1"),
                Map.of("group.share.assignment.interval.ms", "15001"),
                Map.of("group.share.max.size", "1000", "group.share.max.share.sessions", "999"),
                Map.of("group.share.delivery.count.limit", "2", "group.share.min.delivery.count.limit", "3"),
                Map.of("group.share.partition.max.record.locks", "5000"),
                Map.of(
                        "group.share.partition.max.record.locks",
                        "101",
                        "group.share.min.partition.max.record.locks",
                        "102"),
                Map.of("group.share.record.lock.duration.ms", "14999"),
                Map.of("group.share.record.lock.duration.ms", "60001"),
                Map.of("group.share.min.session.timeout.ms", "5000", "group.share.session.timeout.ms", "5000"),
                Map.of("group.streams.min.session.timeout.ms", "5000", "group.streams.session.timeout.ms", "5000"),
                Map.of("group.streams.session.timeout.ms", "60001"),
                Map.of("group.streams.num.standby.replicas", "3"));
    }

    @ParameterizedTest
    @MethodSource("files")
    void aBrokersFileIsCheckedAsByKafka(Map<String, String> more) {
        String theirs = messageOf(() -> reference(more));
        assertThat(messageOf(() -> GroupDefaultsCheck.check(ours(more).values())))
                .isEqualTo(theirs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', textBlock = """
        group.streams.task.offset.interval.ms = 14999
        group.streams.num.warmup.replicas = 21
        group.streams.rack.aware.assignment.tags = zone, zone
        """)
    void aHarmlessContradictionThatKafkaRefusesGetsAWarning(String key, String value) {
        assertThat(messageOf(() -> reference(Map.of(key, value)))).startsWith(key);
        assertThat(GroupDefaultsCheck.warnings(ours(Map.of(key, value))))
                .singleElement()
                .asString()
                .startsWith(key);
        assertThat(GroupDefaultsCheck.warnings(ours(Map.of()))).isEmpty();
    }

    /** The broker's limits may have changed after the group was configured. */
    @Test
    void aGroupsValuesAreMovedToTheBrokersLimits() {
        Map<String, String> bounds = Map.of(
                "group.consumer.max.heartbeat.interval.ms", "6000",
                "group.consumer.min.session.timeout.ms", "40000",
                "group.consumer.max.assignment.interval.ms", "1500");
        List<Map<String, String>> groups = List.of(
                Map.of("consumer.heartbeat.interval.ms", "9000"),
                Map.of("consumer.heartbeat.interval.ms", "4000", "consumer.session.timeout.ms", "30000"),
                Map.of("consumer.session.timeout.ms", "70000", "consumer.assignment.interval.ms", "2000"),
                Map.of("share.delivery.count.limit", "20", "streams.num.standby.replicas", "9"));
        KafkaConfig reference = reference(bounds);
        for (Map<String, String> group : groups) {
            Properties own = new Properties();
            own.putAll(group);
            Properties theirs =
                    GroupConfig.evaluate(own, "g", reference.groupCoordinatorConfig(), reference.shareGroupConfig());
            ConfigValues ours = ours(bounds).groupValuesInForce(group);
            theirs.forEach((name, value) -> assertThat(ours.get((String) name)).hasToString(value.toString()));
        }
    }

    private static BrokerConfigs ours(Map<String, String> more) {
        return BrokerConfigs.of(with(more));
    }

    private static KafkaConfig reference(Map<String, String> more) {
        return new KafkaConfig(with(more), false);
    }

    private static Map<String, String> with(Map<String, String> more) {
        Map<String, String> file = new HashMap<>(ReferenceBroker.MINIMAL);
        file.putAll(more);
        return file;
    }

    private static String messageOf(Runnable check) {
        try {
            check.run();
            return null;
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }
}
