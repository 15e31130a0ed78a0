package io.ottla.controller.configdef;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All settings by which a topic gives up records: by retention, and by compaction.
 *
 * @param delayMs {@code ottla.delivery.delay.ms}. A record's retention begins after it
 * @param tombstoneMs {@code delete.retention.ms}
 * @param followsSource true for a mirror until its promotion. It judges by its own {@code compacts} and {@code tombstoneMs}
 *     whether it may have missed a tombstone, so both must be free to follow the source's
 */
public record DeletionRules(
        RetentionLimits retention,
        long delayMs,
        boolean compacts,
        long compactionLagMs,
        long tombstoneMs,
        boolean followsSource) {
    private static final String POLICY = "cleanup.policy";
    private static final String COMPACTION_LAG = "min.compaction.lag.ms";
    private static final String TOMBSTONE_TIME = "delete.retention.ms";
    private static final List<String> COMPACTION_KEYS = List.of(COMPACTION_LAG, TOMBSTONE_TIME);

    /** For some keys of the rules, the key whose valid values depend on it. */
    private static final Map<String, String> COMPANIONS = Map.of(
            COMPACTION_LAG, "max.compaction.lag.ms", OttlaConfigKeys.DELIVERY_DELAY_MS, "message.timestamp.type");

    /** The keys for which brokers have defaults. */
    public static final List<String> KEYS_WITH_DEFAULTS = Stream.concat(
                    RetentionLimits.KEYS.stream(), COMPACTION_KEYS.stream())
            .toList();

    /** @param defaults a broker's value for each of the {@link #KEYS_WITH_DEFAULTS} */
    public static DeletionRules of(Map<String, String> defaults) {
        return new DeletionRules(RetentionLimits.of(defaults), 0, false, 0, 0, false).with(defaults);
    }

    /** True for a key of topics that is part of the rules, and for a key of brokers that sets its default. */
    public static boolean dependOn(String key) {
        return RetentionLimits.dependOn(key)
                || key.equals(OttlaConfigKeys.DELIVERY_DELAY_MS)
                || COMPACTION_KEYS.stream()
                        .anyMatch(own -> own.equals(key)
                                || BrokerConfigs.brokerKeysOfTopic(own).contains(key));
    }

    /**
     * Splits a change that a protected mirror has refused into parts that can succeed one by one. The first part has the
     * keys that are never refused, if any. A key stays with its companion: {@code max.compaction.lag.ms}, for example, cannot fall
     * below a {@code min.compaction.lag.ms} that stays. The policy comes last, so that it finds its limits in place.
     */
    public static List<List<String>> partsForMirror(List<String> changed) {
        List<List<String>> refusable = changed.stream()
                .filter(key -> dependOn(key) && !key.equals(TOMBSTONE_TIME))
                .sorted(Comparator.comparing(POLICY::equals))
                .map(key -> changed.stream()
                        .filter(each -> each.equals(key) || each.equals(COMPANIONS.get(key)))
                        .toList())
                .toList();
        List<String> others = changed.stream()
                .filter(key -> refusable.stream().noneMatch(part -> part.contains(key)))
                .toList();
        return Stream.concat(Stream.of(others), refusable.stream()).toList();
    }

    /** Returns the rules of a topic that has these as its defaults. */
    public DeletionRules with(Map<String, String> own) {
        return new DeletionRules(
                retention.with(own),
                numberOr(delayMs, OttlaConfigKeys.DELIVERY_DELAY_MS, own),
                own.containsKey(POLICY)
                        ? ((List<?>) RetentionLimits.parsed(POLICY, own)).contains("compact")
                        : compacts,
                numberOr(compactionLagMs, COMPACTION_LAG, own),
                numberOr(tombstoneMs, TOMBSTONE_TIME, own),
                TopicMirror.of(own).filter(mirror -> !mirror.isPromoted()).isPresent());
    }

    private static long numberOr(long byDefault, String key, Map<String, String> own) {
        return own.containsKey(key) ? (Long) RetentionLimits.parsed(key, own) : byDefault;
    }

    /** True if these rules may delete a record that {@code before} keeps. */
    public boolean deleteMoreThan(DeletionRules before) {
        return (compacts && before.compacts && compactionLagMs < before.compactionLagMs)
                || (compacts && !before.followsSource && (!before.compacts || tombstoneMs < before.tombstoneMs))
                || !retentionWithDelay().beyond(before.retentionWithDelay()).keepAll();
    }

    private RetentionLimits retentionWithDelay() {
        long ms = retention.ms() + Math.min(delayMs, RetentionLimits.NO_LIMIT - retention.ms());
        return new RetentionLimits(retention.deletes(), ms, retention.bytes());
    }
}
