package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Topics keep the configurations that Kafka 3.9 has accepted, and that later releases refuse. */
class OlderTopicConfigsTest {
    private static final Map<String, String> STORED = Map.of("segment.bytes", "1000", "message.format.version", "3.0");

    private final BrokerConfigs broker = BrokerConfigs.of(Map.of());

    private void change(String key, String value) {
        Map<String, String> after = new HashMap<>(STORED);
        after.put(key, value);
        TopicConfigCheck.check(STORED, after, broker);
    }

    @Test
    void theyStayInForce() {
        assertThat(broker.topicValues(STORED).intValue("segment.bytes")).isEqualTo(1000);
    }

    @Test
    void onlyChangedEntriesAreChecked() {
        assertThatNoException().isThrownBy(() -> change("retention.ms", "1"));
        assertThatThrownBy(() -> change("segment.bytes", "2000")).hasMessageContaining("at least 1048576");
        assertThatThrownBy(() -> change("message.format.version", "2.8")).hasMessageContaining("Unknown");
    }
}
