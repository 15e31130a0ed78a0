package io.ottla.controller.decide;

import io.ottla.controller.image.FeaturesImage;
import io.ottla.controller.image.MetadataVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A level of {@code metadata.version} by its name in Kafka, such as {@code 4.0-IV3}. It determines the levels of the
 * other features in a new cluster. Immutable.
 */
public record Release(MetadataVersion version) {
    /** The names of the levels from {@link MetadataVersion#LOWEST} to {@link MetadataVersion#HIGHEST}. */
    private static final List<String> NAMES = List.of(
            "3.3-IV3", "3.4-IV0", "3.5-IV0", "3.5-IV1", "3.5-IV2", "3.6-IV0", "3.6-IV1", "3.6-IV2", "3.7-IV0",
            "3.7-IV1", "3.7-IV2", "3.7-IV3", "3.7-IV4", "3.8-IV0", "3.9-IV0", "4.0-IV0", "4.0-IV1", "4.0-IV2",
            "4.0-IV3", "4.1-IV0", "4.1-IV1", "4.2-IV0", "4.2-IV1", "4.3-IV0", "4.4-IV0", "4.4-IV1", "4.4-IV2");

    /** The release, and what may follow it: a single level, or the number of a bug fix release. */
    private static final Pattern FORM = Pattern.compile("(\\d+\\.\\d+)(-IV\\d+|(?:\\.\\d+)*)");

    /** For each level of a feature, from 1 on: the lowest {@code metadata.version} at which a new cluster has it. */
    private static final Map<String, List<Integer>> SINCE = Map.of(
            FeaturePolicy.GROUP_VERSION, List.of(22),
            FeaturePolicy.TRANSACTION_VERSION, List.of(24, 24),
            FeaturesImage.ELIGIBLE_LEADER_REPLICAS_VERSION, List.of(26),
            FeaturesImage.SHARE_VERSION, List.of(28, 31),
            FeaturesImage.STREAMS_VERSION, List.of(29));

    /**
     * Reads a single level, such as {@code 4.0-IV1}, or a release, such as {@code 4.0} or {@code 4.0.1}. A release
     * stands for its last level. Returns empty for any other text.
     */
    public static Optional<Release> named(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        boolean single = matcher.group(2).startsWith("-");
        String start = single ? text : matcher.group(1) + "-";
        for (int i = NAMES.size() - 1; i >= 0; i--) {
            if (single ? NAMES.get(i).equals(start) : NAMES.get(i).startsWith(start)) {
                return Optional.of(new Release(new MetadataVersion((short) (MetadataVersion.LOWEST + i))));
            }
        }
        return Optional.empty();
    }

    /** The names of the releases: {@code 3.3}, {@code 3.4} and so on. */
    public static List<String> all() {
        return NAMES.stream()
                .map(name -> name.substring(0, name.indexOf('-')))
                .distinct()
                .toList();
    }

    /** The feature levels of a new cluster with this {@code metadata.version}, without {@code kraft.version}. */
    public SortedMap<String, Short> levelsOfNewCluster(FeaturePolicy features) {
        SortedMap<String, Short> levels = new TreeMap<>(features.levelsOfNewCluster());
        SINCE.forEach((name, versions) -> {
            long reached =
                    versions.stream().filter(since -> since <= version.level()).count();
            levels.computeIfPresent(name, (feature, highest) -> (short) Math.min(highest, reached));
        });
        levels.values().removeIf(level -> level == 0);
        levels.put(MetadataVersion.FEATURE, version.level());
        return levels;
    }

    @Override
    public String toString() {
        return NAMES.get(version.level() - MetadataVersion.LOWEST);
    }
}
