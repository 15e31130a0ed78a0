package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ottla's own keys of topics and groups are checked, and described only where they are set. */
class OttlaConfigKeysTest {
    private static final String DELAY = OttlaConfigKeys.DELIVERY_DELAY_MS;

    private final BrokerConfigs broker = BrokerConfigs.of(Map.of("node.id", "1"));
    private final ConfigDescriptions descriptions = new ConfigDescriptions(broker);

    private String refusal(String topic, Map<String, String> configs) {
        return new KnownConfigRules(broker)
                .rejection(new ConfigResource(ConfigResource.Type.TOPIC, topic), configs, Map.of())
                .map(ApiError::message)
                .orElse("");
    }

    @Test
    void onlyKeysThatAreSetAreDescribed() {
        assertThat(descriptions.ofTopic(Map.of())).map(ConfigDescription::name).doesNotContain(DELAY);
        assertThat(descriptions.ofTopic(Map.of(DELAY, "5")))
                .map(it -> it.name() + "=" + it.value())
                .contains(DELAY + "=5", "message.timestamp.type=LogAppendTime");
        assertThat(descriptions.ofGroup(Map.of(OttlaConfigKeys.RETRY_BACKOFF_MS, "5")))
                .map(ConfigDescription::name)
                .contains(OttlaConfigKeys.RETRY_BACKOFF_MS)
                .doesNotContain(OttlaConfigKeys.RETRY_BACKOFF_MAX_MS);
    }

    @ParameterizedTest
    @ValueSource(strings = {OttlaConfigKeys.KEY_VALIDATION, OttlaConfigKeys.VALUE_VALIDATION})
    void validationIsRefusedWhereBrokersWrite(String key) {
        assertThat(descriptions.ofTopic(Map.of())).map(ConfigDescription::name).doesNotContain(key);
        assertThat(refusal("t", Map.of(key, "full"))).isEmpty();
        assertThat(refusal("t", Map.of(key, "true"))).contains("none, id, full");
        assertThat(refusal("_schemas", Map.of(key, "none"))).isEmpty();
        assertThat(refusal("_schemas", Map.of(key, "id"))).contains("must be none");
        assertThat(refusal("__consumer_offsets", Map.of(key, "id"))).contains("internal topics");
        assertThat(refusal("dlq.t", Map.of(key, "id", "errors.deadletterqueue.group.enable", "true")))
                .contains("errors.deadletterqueue.group.enable");
    }

    @Test
    void aDelayIsRefusedWhereItCannotWork() {
        assertThat(refusal("t", Map.of(DELAY, "5"))).isEmpty();
        assertThat(refusal("t", Map.of(DELAY, "0", "message.timestamp.type", "CreateTime")))
                .isEmpty();
        assertThat(refusal("t", Map.of(DELAY, "5", "message.timestamp.type", "CreateTime")))
                .contains("LogAppendTime");
        assertThat(refusal("t", Map.of(DELAY, "-1"))).contains("at least 0");
        assertThat(refusal("__consumer_offsets", Map.of(DELAY, "5"))).contains("internal topics");
    }
}
