package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.MetadataVersion;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The features that this build supports, with their levels. All others are neither advertised nor finalised. Immutable.
 *
 * <p>A data folder may come from newer software, with higher levels than this build supports. The log keeps these
 * levels, so that the newer software can use the folder again. This broker works with {@link #effectiveLevel}, and
 * reports that level to clients.
 *
 * @param supported the range of levels by feature name
 */
public record FeaturePolicy(SortedMap<String, FeatureRange> supported) {
    /** Level 1 allows groups of the consumer protocol (KIP-848). */
    public static final String GROUP_VERSION = "group.version";

    /** Level 2 gives each transaction an epoch of its own (KIP-890). */
    public static final String TRANSACTION_VERSION = "transaction.version";

    /** The features of this build. */
    public static final FeaturePolicy CURRENT = new FeaturePolicy(new TreeMap<>(Map.of(
            MetadataVersion.FEATURE,
            new FeatureRange(MetadataVersion.LOWEST, MetadataVersion.HIGHEST),
            GROUP_VERSION,
            new FeatureRange((short) 0, (short) 1),
            TRANSACTION_VERSION,
            new FeatureRange((short) 0, (short) 2),
            FeaturesImage.SHARE_VERSION,
            new FeatureRange((short) 0, (short) 2),
            FeaturesImage.STREAMS_VERSION,
            new FeatureRange((short) 0, (short) 1),
            FeaturesImage.KRAFT_VERSION,
            new FeatureRange((short) 0, (short) 1),
            FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION,
            new FeatureRange((short) 0, (short) 1))));

    public FeaturePolicy {
        supported = Collections.unmodifiableSortedMap(new TreeMap<>(supported));
    }

    public FeatureRange supported(String feature) {
        return supported.getOrDefault(feature, FeatureRange.DISABLED);
    }

    /** The features that a broker names in its registration. */
    public SortedMap<String, FeatureRange> ofBroker() {
        SortedMap<String, FeatureRange> features = new TreeMap<>(supported);
        features.put(BrokerRegistration.HEALING_FEATURE, new FeatureRange((short) 0, (short) 1));
        features.put(BrokerRegistration.VERIFIES_FEATURE, new FeatureRange((short) 0, (short) 1));
        features.put(BrokerRegistration.MARKS_FEATURE, new FeatureRange((short) 0, (short) 1));
        features.put(BrokerRegistration.ABSENT_LOGS_FEATURE, new FeatureRange((short) 0, (short) 1));
        return features;
    }

    /** The features that a controller names in its registration. */
    public SortedMap<String, FeatureRange> ofController(boolean isBroker) {
        SortedMap<String, FeatureRange> features = new TreeMap<>(supported);
        if (!isBroker) {
            features.put(ControllerRegistration.NO_BROKER_FEATURE, new FeatureRange((short) 0, (short) 1));
        }
        return features;
    }

    /** The level that this broker uses when the cluster has {@code level}. Never higher than this build supports. */
    public short effectiveLevel(String feature, short level) {
        return (short) Math.min(level, supported(feature).max());
    }

    /** The effective levels to report to clients, without features of level 0. */
    public SortedMap<String, Short> effectiveLevels(FeaturesImage finalised, short kraftVersion) {
        SortedMap<String, Short> levels = new TreeMap<>();
        finalised.levels().forEach((name, level) -> levels.put(name, effectiveLevel(name, level)));
        levels.put(FeaturesImage.KRAFT_VERSION, effectiveLevel(FeaturesImage.KRAFT_VERSION, kraftVersion));
        levels.values().removeIf(level -> level == 0);
        return levels;
    }

    /**
     * The levels for a new cluster: the highest supported level of each feature. Kafka's formatter chooses the same.
     * The level of {@code kraft.version} is left out, because the quorum stores it.
     */
    public SortedMap<String, Short> levelsOfNewCluster() {
        SortedMap<String, Short> levels = new TreeMap<>();
        supported.forEach((name, range) -> {
            if (range.max() > 0 && !name.equals(FeaturesImage.KRAFT_VERSION)) {
                levels.put(name, range.max());
            }
        });
        return levels;
    }
}
