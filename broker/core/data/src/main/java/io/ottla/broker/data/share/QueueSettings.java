package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.share.flight.ShareLimits;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.FeaturesImage;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of a share group that a partition's leader follows.
 *
 * @param offsetReset {@code share.auto.offset.reset}
 */
record QueueSettings(ShareLimits limits, Isolation isolation, String offsetReset) {
    private static QueueSettings of(Map<String, String> overrides, ClusterView view) {
        ConfigValues values = view.brokerConfigs().groupValuesInForce(overrides);
        boolean readsCommitted = values.text("share.isolation.level").equalsIgnoreCase("read_committed");
        TopicSettings ofStates = view.settingsOf(ShareStates.TOPIC);
        int snapshotBytesMax = Math.min(
                ofStates.batches().batchBytesMax(), ofStates.log().segments().bytes());
        return new QueueSettings(
                ShareLimits.of(values, featuresFor(values, view.image()), snapshotBytesMax),
                readsCommitted ? Isolation.LAST_STABLE : Isolation.HIGH_WATERMARK,
                values.text("share.auto.offset.reset"));
    }

    /**
     * A cluster that came from Kafka may still have level 1 of {@code share.version}. Its groups must not lose records for
     * that, once all brokers can read the state of a dead letter.
     */
    private static FeaturesImage featuresFor(ConfigValues group, ClusterImage image) {
        FeaturesImage features = image.features();
        if (features.hasDeadLetters() || !group.booleanValue(OttlaConfigKeys.DEAD_LETTERS)) {
            return features;
        }
        short level = image.nodes().allBrokers().stream()
                .map(broker -> broker.features().get(FeaturesImage.SHARE_VERSION))
                .map(range -> range == null ? 0 : range.max())
                .min(Short::compare)
                .orElse((short) 0);
        return new FeaturesImage(features.levels().plus(FeaturesImage.SHARE_VERSION, level));
    }

    /** Keeps the settings until the cluster's metadata changes. Owned by a shard. */
    static final class Cache {
        /** Keyed by the groups' own settings, since clients can name any number of groups. */
        private final Map<Map<String, String>, QueueSettings> byOverrides = new HashMap<>();

        private ClusterView known;

        QueueSettings of(String groupId, ClusterView view) {
            if (known != view) {
                known = view;
                byOverrides.clear();
            }
            Map<String, String> overrides =
                    view.image().configs().of(new ConfigResource(ConfigResource.Type.GROUP, groupId));
            return byOverrides.computeIfAbsent(overrides, any -> QueueSettings.of(overrides, view));
        }
    }
}
