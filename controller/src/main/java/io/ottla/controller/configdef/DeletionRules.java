package io.ottla.controller.configdef;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All settings by which a topic gives up records: by retention, and by compaction.
 *
 * @param delayMs {@code ottla.delivery.delay.ms}. A record's retention begins after it
 */
public record DeletionRules(RetentionLimits retention, long delayMs, boolean compacts, long compactionLagMs) {
    private static final String POLICY = "cleanup.policy";
    private static final String COMPACTION_LAG = "min.compaction.lag.ms";

    /** The keys for which brokers have defaults. */
    public static final List<String> KEYS_WITH_DEFAULTS = Stream.concat(
                    RetentionLimits.KEYS.stream(), Stream.of(COMPACTION_LAG))
            .toList();

    /** @param defaults a broker's value for each of the {@link #KEYS_WITH_DEFAULTS} */
    public static DeletionRules of(Map<String, String> defaults) {
        return new DeletionRules(RetentionLimits.of(defaults), 0, false, 0).with(defaults);
    }

    /** True for a key of topics that is part of the rules, and for a key of brokers that sets its default. */
    public static boolean dependOn(String key) {
        return RetentionLimits.dependOn(key)
                || key.equals(OttlaConfigKeys.DELIVERY_DELAY_MS)
                || key.equals(COMPACTION_LAG)
                || BrokerConfigs.brokerKeysOfTopic(COMPACTION_LAG).contains(key);
    }

    /** Returns the rules of a topic that has these as its defaults. */
    public DeletionRules with(Map<String, String> own) {
        return new DeletionRules(
                retention.with(own),
                numberOr(delayMs, OttlaConfigKeys.DELIVERY_DELAY_MS, own),
                own.containsKey(POLICY)
                        ? ((List<?>) RetentionLimits.parsed(POLICY, own)).contains("compact")
                        : compacts,
                numberOr(compactionLagMs, COMPACTION_LAG, own));
    }

    private static long numberOr(long byDefault, String key, Map<String, String> own) {
        return own.containsKey(key) ? (Long) RetentionLimits.parsed(key, own) : byDefault;
    }

    /** True if these rules may delete a record that {@code before} keeps. */
    public boolean deleteMoreThan(DeletionRules before) {
        return (compacts && (!before.compacts || compactionLagMs < before.compactionLagMs))
                || !retentionWithDelay().beyond(before.retentionWithDelay()).keepAll();
    }

    private RetentionLimits retentionWithDelay() {
        long ms = retention.ms() + Math.min(delayMs, RetentionLimits.NO_LIMIT - retention.ms());
        return new RetentionLimits(retention.deletes(), ms, retention.bytes());
    }
}
