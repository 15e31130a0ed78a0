package io.ottla.broker.data.share.flight;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.FeaturesImage;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePMap;

/** Tests how the level of {@code share.version} limits a group's settings. */
class ShareLimitsTest {
    private static final int SNAPSHOT_BYTES_MAX = 1 << 20;

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void deadLettersNeedLevelTwo(short level, boolean hasDeadLetters) {
        ConfigValues group =
                BrokerConfigs.of(Map.of()).groupValuesInForce(Map.of("errors.deadletterqueue.topic.name", "dlq.jobs"));
        FeaturesImage features = new FeaturesImage(TreePMap.singleton(FeaturesImage.SHARE_VERSION, level));

        assertThat(ShareLimits.of(group, features, SNAPSHOT_BYTES_MAX).hasDeadLetters())
                .isEqualTo(hasDeadLetters);
    }
}
