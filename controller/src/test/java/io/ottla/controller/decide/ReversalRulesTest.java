package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReversalRulesTest {
    private static final int FIRST_EPOCH = 3_000_000;
    private static final ConfigResource TOPIC = ConfigResource.topic("t");

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1);

    @BeforeEach
    void createAndChoose() {
        cluster.withTopic("t", List.of(List.of(1), List.of(1)));
        choose("t");
    }

    private ErrorCode set(ConfigResource resource, Map<String, String> values) {
        Map<String, IncrementalAlterConfigs.Change> changes = new TreeMap<>();
        values.forEach(
                (key, value) -> changes.put(OttlaConfigKeys.OF_MIRRORS + key, new IncrementalAlterConfigs.Set(value)));
        return cluster.accept(new IncrementalAlterConfigs(Map.of(resource, changes), false))
                .get(resource)
                .map(ApiError::code)
                .orElse(ErrorCode.NONE);
    }

    private void choose(String pattern) {
        set(ConfigResource.CLUSTER_DEFAULT, Map.of("new.topics", pattern));
    }

    private ErrorCode begin() {
        String source = new TopicMirror.Source("new", FIRST_EPOCH, 5, Uuid.ZERO, "theirs").text();
        return set(TOPIC, Map.of("source", source, "state", "reversing"));
    }

    private ErrorCode end(String forks) {
        return set(TOPIC, Map.of("state", "copying", "forks", forks));
    }

    private int epoch() {
        return cluster.partition("t", 1).leaderEpoch();
    }

    @Test
    void aTopicOutsideTheClustersChoiceIsRefused() {
        choose("other");
        assertThat(begin()).isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void eachStepChangesTheEpochOnce() {
        assertThat(List.of(begin(), begin())).containsOnly(ErrorCode.NONE);
        assertThat(epoch()).isOne();
        assertThat(List.of(end("5,7+2!"), end("5,7+2!"))).containsOnly(ErrorCode.NONE);
        assertThat(begin()).isEqualTo(ErrorCode.TOPIC_ALREADY_EXISTS);
        assertThat(epoch()).isEqualTo(FIRST_EPOCH);
    }

    @Test
    void theForksAreCompleteAndNeverChange() {
        begin();
        assertThat(List.of(end("5"), end("5,x"), set(TOPIC, Map.of("forks", "5,7"))))
                .containsOnly(ErrorCode.INVALID_CONFIG);
        end("5,7");
        assertThat(end("5,6")).isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void aPromotionAtOnceEndsAReversalForGood() {
        begin();
        assertThat(set(TOPIC, Map.of("state", "promoting"))).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(set(TOPIC, Map.of("state", "promoted"))).isEqualTo(ErrorCode.NONE);
        assertThat(List.of(begin(), end("5,7"))).containsOnly(ErrorCode.INVALID_CONFIG);
    }
}
