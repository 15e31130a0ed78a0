package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** A broker's file sets the defaults of share groups. */
class ShareGroupDefaultsTest {
    private static final String COPY = "errors.deadletterqueue.copy.record.enable";

    private final BrokerConfigs broker = BrokerConfigs.of(Map.of(
            "node.id", "1",
            "ottla.group.share.auto.offset.reset", "earliest",
            "ottla.group.share.isolation.level", "read_committed",
            "ottla.group.share.dead.letters.enable", "true"));

    @Test
    void aGroupInheritsWhatItDoesNotSet() {
        assertThat(broker.groupValues(Map.of()).texts())
                .containsEntry("share.auto.offset.reset", "earliest")
                .containsEntry("share.isolation.level", "read_committed");
        assertThat(broker.groupValues(Map.of("share.auto.offset.reset", "latest"))
                        .texts())
                .containsEntry("share.auto.offset.reset", "latest");
    }

    @Test
    void recordsAreCopiedUnaskedOnlyToTheTopicOfTheirSource() {
        assertThat(broker.groupValues(Map.of()).booleanValue(COPY)).isTrue();
        assertThat(broker.groupValues(Map.of(COPY, "false")).booleanValue(COPY)).isFalse();
        assertThat(broker.groupValues(Map.of("errors.deadletterqueue.topic.name", "dlq.all"))
                        .booleanValue(COPY))
                .isFalse();
    }

    @Test
    void theDescriptionOfABrokerShowsTheDefaults() {
        assertThat(new ConfigDescriptions(broker).ofBroker())
                .map(config -> config.name() + "=" + config.value())
                .contains("ottla.group.share.isolation.level=read_committed");
    }

    @Test
    void aWrongValueIsRefusedByTheNameOfItsKey() {
        assertThatThrownBy(() -> ShareGroupDefaults.check(Map.of(ShareGroupDefaults.OFFSET_RESET, "oldest")))
                .hasMessageContainingAll(ShareGroupDefaults.OFFSET_RESET, "oldest");
    }
}
