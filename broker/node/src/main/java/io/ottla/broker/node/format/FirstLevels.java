package io.ottla.broker.node.format;

import io.ottla.broker.config.SettingsException;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.Release;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.MetadataVersion;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The levels that the features of a new cluster begin with.
 *
 * @param levels the level of each feature that is turned on, except {@code kraft.version}
 */
record FirstLevels(Release release, SortedMap<String, Short> levels) {
    private static final FeaturePolicy FEATURES = FeaturePolicy.CURRENT;

    /**
     * @param releaseName the value of {@code --release-version}
     * @param given the values of {@code --feature}: a level for each feature name
     * @param dynamicVoters whether the metadata log stores the voters ({@code kraft.version} 1)
     * @throws SettingsException when Ottla lacks the release, a feature or its level, or when these do not fit together
     */
    static FirstLevels choose(Optional<String> releaseName, Map<String, String> given, boolean dynamicVoters) {
        if (releaseName.isPresent() && given.containsKey(MetadataVersion.FEATURE)) {
            throw new SettingsException(
                    "--release-version and --feature " + MetadataVersion.FEATURE + " exclude each other");
        }
        Release release = releaseName
                .map(FirstLevels::releaseNamed)
                .or(() -> Optional.ofNullable(given.get(MetadataVersion.FEATURE))
                        .map(level -> new Release(new MetadataVersion(level(MetadataVersion.FEATURE, level)))))
                .orElseGet(() -> new Release(MetadataVersion.LATEST));
        SortedMap<String, Short> levels = release.levelsOfNewCluster(FEATURES);
        given.forEach((name, text) -> levels.put(name, level(name, text)));
        checkKraftVersion(Optional.ofNullable(levels.remove(FeaturesImage.KRAFT_VERSION)), dynamicVoters);
        levels.values().removeIf(level -> level == 0);
        if (levels.containsKey(FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION)
                && !release.version().hasEligibleLeaderReplicas()) {
            throw new SettingsException("--feature " + FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION
                    + " needs a later release than " + release);
        }
        return new FirstLevels(release, levels);
    }

    private static Release releaseNamed(String name) {
        return Release.named(name)
                .orElseThrow(() -> new SettingsException("--release-version: Ottla has no release \"" + name
                        + "\", only " + String.join(", ", Release.all())));
    }

    private static short level(String feature, String text) {
        FeatureRange range = FEATURES.supported().get(feature);
        if (range == null) {
            throw new SettingsException("--feature: Ottla has no feature \"" + feature + "\", only "
                    + String.join(", ", FEATURES.supported().keySet()));
        }
        try {
            short level = Short.parseShort(text);
            if (range.contains(level)) {
                return level;
            }
        } catch (NumberFormatException noNumber) {
            // Refused below, like a level out of range.
        }
        throw new SettingsException("--feature: Ottla has no level \"" + text + "\" of " + feature + ", only " + range);
    }

    private static void checkKraftVersion(Optional<Short> level, boolean dynamicVoters) {
        if (level.isPresent() && level.get() != (dynamicVoters ? 1 : 0)) {
            throw new SettingsException("--feature " + FeaturesImage.KRAFT_VERSION + "=" + level.get()
                    + (dynamicVoters
                            ? " needs controller.quorum.voters in the file"
                            : " needs --standalone, --initial-controllers or --no-initial-controllers,"
                                    + " and no controller.quorum.voters in the file"));
        }
    }
}
