package io.ottla.controller.configdef;

import java.util.List;
import java.util.Map;

/**
 * The settings by which a topic deletes its old segments.
 *
 * @param deletes true if {@code cleanup.policy} deletes old segments. Otherwise the limits have no effect
 * @param ms {@code retention.ms}, or {@link #NO_LIMIT}
 * @param bytes {@code retention.bytes}, or {@link #NO_LIMIT}
 */
public record RetentionLimits(boolean deletes, long ms, long bytes) {
    public static final long NO_LIMIT = Long.MAX_VALUE;

    private static final String POLICY = "cleanup.policy";
    private static final String TIME = "retention.ms";
    private static final String SIZE = "retention.bytes";

    public static final List<String> KEYS = List.of(POLICY, TIME, SIZE);

    private static final RetentionLimits FOREVER = new RetentionLimits(true, NO_LIMIT, NO_LIMIT);

    /** @param values the effective value of each of the {@link #KEYS} */
    public static RetentionLimits of(Map<String, String> values) {
        return FOREVER.with(values);
    }

    /** True for one of the {@link #KEYS}, and for a key of brokers that sets its default. */
    public static boolean dependOn(String key) {
        return KEYS.stream()
                .anyMatch(own ->
                        own.equals(key) || BrokerConfigs.brokerKeysOfTopic(own).contains(key));
    }

    /**
     * Returns the limits of a topic that has these as its defaults.
     *
     * @throws InvalidConfigException for a value of the wrong type
     */
    public RetentionLimits with(Map<String, String> own) {
        return new RetentionLimits(
                own.containsKey(POLICY) ? ((List<?>) parsed(POLICY, own)).contains("delete") : deletes,
                own.containsKey(TIME) ? limit(TIME, own) : ms,
                own.containsKey(SIZE) ? limit(SIZE, own) : bytes);
    }

    private static long limit(String key, Map<String, String> values) {
        long limit = (Long) parsed(key, values);
        return limit < 0 ? NO_LIMIT : limit;
    }

    static Object parsed(String key, Map<String, String> values) {
        return ConfigDefinitions.topic().get(key).parseUnchecked(values.get(key));
    }

    /** True if a limit is lower, or the policy has gained {@code delete}. That may still be without effect. */
    public boolean areStricterThan(RetentionLimits before) {
        return ms < before.ms || bytes < before.bytes || (deletes && !before.deletes);
    }

    /** Returns the limits that delete records which {@code before} keeps. The others become {@link #NO_LIMIT}. */
    public RetentionLimits beyond(RetentionLimits before) {
        return new RetentionLimits(
                deletes,
                !before.deletes || ms < before.ms ? ms : NO_LIMIT,
                !before.deletes || bytes < before.bytes ? bytes : NO_LIMIT);
    }

    public boolean keepAll() {
        return !deletes || (ms == NO_LIMIT && bytes == NO_LIMIT);
    }
}
