package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DefaultsFeature;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protected topic refuses each setting by which it would keep fewer records. */
class ProtectedRetentionTest {
    private static final String PROTECTION = OttlaConfigKeys.DELETION_PROTECTION;
    private static final ConfigResource ORDERS = ConfigResource.topic("orders");

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1);

    /** The broker's file keeps records for 1,000 s. The controller's own default is a week. */
    @BeforeEach
    void createTopic() {
        cluster.withTopic("orders", List.of(List.of(1)));
        cluster.setTopicConfig("orders", PROTECTION, "true");
        String told = DefaultsFeature.nameFor(BrokerConfigs.of(Map.of("log.retention.ms", "1000000")));
        cluster.apply(new RegisterBrokerRecord()
                .brokerId(1)
                .features(List.of(new RegisterBrokerRecord.BrokerFeature().name(told))));
    }

    /** A key without a value is removed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                                       | retention.ms=168                          | true
                                                       | retention.ms=1000000                      | false
                                                       | retention.ms=2000000                      | false
                                                       | retention.ms=-1                           | false
                                                       | retention.bytes=5000000000                | true
                                                       | retention.ms=-1 retention.bytes=5         | true
                                                       | cleanup.policy=compact,delete             | true
                                                       | cleanup.policy=compact retention.ms=-1    | true
                                                       | min.compaction.lag.ms=0                   | false
            cleanup.policy=compact,delete              | cleanup.policy=compact                    | false
            cleanup.policy=compact,delete              | cleanup.policy=delete                     | false
            min.compaction.lag.ms=5000                 | min.compaction.lag.ms=10                  | false
            ottla.delivery.delay.ms=5000               | ottla.delivery.delay.ms=10                | true
            ottla.delivery.delay.ms=5000               | ottla.delivery.delay.ms                   | true
            ottla.delivery.delay.ms=5000               | ottla.delivery.delay.ms=6000              | false
            ottla.delivery.delay.ms=5000               | ottla.delivery.delay.ms=0 retention.ms=1005000 | false
            ottla.delivery.delay.ms=5000               | ottla.delivery.delay.ms=0 retention.ms=-1 | false
            retention.ms=-1                            | retention.ms=9000000000                   | true
            retention.ms=2000000                       | retention.ms                              | true
            retention.ms=500                           | retention.ms                              | false
            cleanup.policy=compact                     | cleanup.policy=delete                     | true
            cleanup.policy=compact                     | cleanup.policy=compact,delete             | true
            cleanup.policy=compact                     | cleanup.policy                            | true
            cleanup.policy=compact                     | retention.ms=168                          | false
            cleanup.policy=compact                     | cleanup.policy=delete retention.ms=-1     | false
                                                       | ottla.deletion.protection.enabled=false retention.ms=168 | true
            ottla.deletion.protection.enabled=false    | retention.ms=168                          | false
            ottla.deletion.protection.enabled=false    | ottla.deletion.protection.enabled=true retention.ms=168 | false
            """)
    void onlyAChangeThatKeepsFewerRecordsIsRefused(String present, String wanted, boolean isRefused) {
        if (present != null) {
            cluster.setTopicConfig("orders", present.split("=", 2)[0], present.split("=", 2)[1]);
        }
        var before = cluster.image().configs().of(ORDERS);

        Optional<ApiError> refusal = change(ORDERS, wanted);

        assertThat(refusal.map(ApiError::code))
                .isEqualTo(Optional.of(ErrorCode.POLICY_VIOLATION).filter(_ -> isRefused));
        assertThat(cluster.image().configs().of(ORDERS).equals(before)).isEqualTo(isRefused);
        refusal.ifPresent(error -> assertThat(error.message()).contains("orders", PROTECTION + "=false"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', log.retention.ms=168, retention.ms=1000000",
        "1, log.retention.ms=168, retention.ms=1000000",
        "'', log.retention.bytes=168, retention.bytes=-1"
    })
    void aLowerDefaultWaitsUntilTheTopicHasItsOwnValue(String broker, String lower, String own) {
        var brokers = new ConfigResource(ConfigResource.Type.BROKER, broker);

        assertThat(change(brokers, lower).orElseThrow().message()).contains("orders", "on the topic itself");

        assertThat(change(ORDERS, own)).isEmpty();
        assertThat(change(brokers, lower)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void twoChangesOfOneRequestCountTogether(boolean isTopicFirst) {
        cluster.setTopicConfig("orders", "retention.ms", "1000000");
        var changes = new LinkedHashMap<ConfigResource, Map<String, IncrementalAlterConfigs.Change>>();
        changes.put(ORDERS, edits("retention.ms"));
        changes.put(ConfigResource.CLUSTER_DEFAULT, edits("log.retention.ms=168"));

        var outcomes = cluster.accept(new IncrementalAlterConfigs(isTopicFirst ? changes : changes.reversed(), false));

        assertThat(outcomes.values()).extracting(Optional::isPresent).containsExactly(false, true);
    }

    @Test
    void aCompactedTopicKeepsItsCompactionLag() {
        cluster.setTopicConfig("orders", "cleanup.policy", "compact");
        cluster.setTopicConfig("orders", "min.compaction.lag.ms", "5000");

        assertThat(change(ORDERS, "min.compaction.lag.ms=10")).isPresent();
        assertThat(change(ORDERS, "min.compaction.lag.ms=6000")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"compact, 10, true", "compact, 90000000, false", "delete, 10, false"})
    void aCompactedTopicKeepsItsTombstones(String policy, long keptMs, boolean isRefused) {
        cluster.setTopicConfig("orders", "cleanup.policy", policy);

        assertThat(change(ConfigResource.CLUSTER_DEFAULT, "log.cleaner.delete.retention.ms=" + keptMs)
                        .isPresent())
                .isEqualTo(isRefused);
        assertThat(change(ORDERS, "delete.retention.ms=" + keptMs).isPresent()).isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource({"COPYING, false", "PROMOTED, true"})
    void aMirrorKeepsTombstonesAsLongAsItsSource(TopicMirror.State state, boolean isRefused) {
        cluster.setTopicConfig("orders", "cleanup.policy", "compact");
        new TopicMirror.Source("east", 0, 0, DecidingCluster.directory(1), "other")
                .keysFor(state)
                .forEach((key, value) -> cluster.setTopicConfig("orders", key, value));

        assertThat(change(ORDERS, "delete.retention.ms=10").isPresent()).isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource({"COPYING, false", "PROMOTING, false", "PROMOTED, true"})
    void aMirrorMayBeginToCompactUntilItsPromotion(TopicMirror.State state, boolean isRefused) {
        new TopicMirror.Source("east", 0, 0, DecidingCluster.directory(1), "other")
                .keysFor(state)
                .forEach((key, value) -> cluster.setTopicConfig("orders", key, value));

        assertThat(change(ORDERS, "cleanup.policy=compact").isPresent()).isEqualTo(isRefused);
    }

    @Test
    void aDefaultCannotTurnCompactionOn() {
        assertThat(change(ConfigResource.CLUSTER_DEFAULT, "log.cleanup.policy=compact"))
                .isPresent();
    }

    @Test
    void aRequestThatReplacesAllSettingsCannotDropTheRetention() {
        cluster.setTopicConfig("orders", "retention.ms", "-1");

        assertThat(cluster.accept(new AlterConfigs(Map.of(ORDERS, Map.of()), false))
                        .get(ORDERS))
                .map(ApiError::code)
                .contains(ErrorCode.POLICY_VIOLATION);
    }

    @ParameterizedTest
    @CsvSource({"BACKUP, false", "east, true"})
    void anUnfinishedRestoreMaySetItsRetentionButNoMirror(String name, boolean isRefused) {
        new TopicMirror.Source(name, 0, 0, DecidingCluster.directory(1), "other")
                .keysFor(TopicMirror.State.PROMOTING)
                .forEach((key, value) -> cluster.setTopicConfig("orders", key, value));

        assertThat(change(ORDERS, "retention.ms=168").isPresent()).isEqualTo(isRefused);
    }

    private Optional<ApiError> change(ConfigResource resource, String words) {
        return cluster.accept(new IncrementalAlterConfigs(Map.of(resource, edits(words)), false))
                .get(resource);
    }

    private static Map<String, IncrementalAlterConfigs.Change> edits(String words) {
        Map<String, IncrementalAlterConfigs.Change> edits = new TreeMap<>();
        for (String word : words.split(" ", -1)) {
            String[] pair = word.split("=", 2);
            edits.put(
                    pair[0],
                    pair.length == 2 ? new IncrementalAlterConfigs.Set(pair[1]) : new IncrementalAlterConfigs.Delete());
        }
        return edits;
    }
}
