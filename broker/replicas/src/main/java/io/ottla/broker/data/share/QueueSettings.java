package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.data.share.flight.ShareLimits;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.ConfigResource;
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
                ShareLimits.of(values, view.image().features(), snapshotBytesMax),
                readsCommitted ? Isolation.LAST_STABLE : Isolation.HIGH_WATERMARK,
                values.text("share.auto.offset.reset"));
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
