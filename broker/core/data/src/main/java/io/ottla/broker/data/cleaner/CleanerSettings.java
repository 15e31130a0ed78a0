package io.ottla.broker.data.cleaner;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;

/**
 * The broker's settings for compaction. All except {@code enabled} may change while the broker runs.
 *
 * @param threads {@code log.cleaner.threads}: how many logs are compacted at a time
 * @param dedupeBytes {@code log.cleaner.dedupe.buffer.size}: memory for keys, shared by all running compactions
 * @param mapLoadFactor {@code log.cleaner.io.buffer.load.factor}: how much of that memory may be filled
 * @param ioBufferBytes {@code log.cleaner.io.buffer.size}: memory for reading and writing, shared by all running
 *     compactions
 * @param bytesPerSecond {@code log.cleaner.io.max.bytes.per.second}, for all running compactions together
 * @param backoffMs {@code log.cleaner.backoff.ms}: the time between two searches for dirty logs
 */
public record CleanerSettings(
        boolean enabled,
        int threads,
        long dedupeBytes,
        double mapLoadFactor,
        int ioBufferBytes,
        double bytesPerSecond,
        long backoffMs) {
    /**
     * The keys of all running compactions take at most 1/4 of the heap. With less memory, a compaction takes more
     * passes.
     */
    private static final int HEAP_SHARE = 4;

    public CleanerSettings {
        threads = Math.max(1, threads);
        backoffMs = Math.max(1, backoffMs);
    }

    public static CleanerSettings of(ConfigValues values) {
        return new CleanerSettings(
                values.booleanValue("log.cleaner.enable"),
                values.intValue("log.cleaner.threads"),
                values.longValue("log.cleaner.dedupe.buffer.size"),
                values.doubleValue("log.cleaner.io.buffer.load.factor"),
                values.intValue("log.cleaner.io.buffer.size"),
                values.doubleValue("log.cleaner.io.max.bytes.per.second"),
                values.longValue("log.cleaner.backoff.ms"));
    }

    /** These settings, with the dynamic value of each key that has one in {@code configs}. */
    public CleanerSettings changedBy(BrokerConfigs configs) {
        if (!hasKeys(configs.dynamicOfAll()) && !hasKeys(configs.dynamicOfThis())) {
            return this;
        }
        Changes changes = new Changes(configs);
        return new CleanerSettings(
                enabled,
                changes.of("log.cleaner.threads", threads, Integer.class),
                changes.of("log.cleaner.dedupe.buffer.size", dedupeBytes, Long.class),
                changes.of("log.cleaner.io.buffer.load.factor", mapLoadFactor, Double.class),
                changes.of("log.cleaner.io.buffer.size", ioBufferBytes, Integer.class),
                changes.of("log.cleaner.io.max.bytes.per.second", bytesPerSecond, Double.class),
                changes.of("log.cleaner.backoff.ms", backoffMs, Long.class));
    }

    private static boolean hasKeys(Map<String, ?> configs) {
        return configs.keySet().stream().anyMatch(key -> key.startsWith("log.cleaner."));
    }

    private record Changes(BrokerConfigs configs) {
        <T> T of(String key, T unchanged, Class<T> type) {
            boolean changed = configs.dynamicOfAll().containsKey(key)
                    || configs.dynamicOfThis().containsKey(key);
            return changed ? type.cast(configs.get(key)) : unchanged;
        }
    }

    /** The memory for the keys of one log. */
    public long mapBytes() {
        return Math.min(dedupeBytes, Runtime.getRuntime().maxMemory() / HEAP_SHARE) / threads;
    }

    /** The size of the read buffer for one log, and of its write buffer. */
    public int bufferBytes() {
        return ioBufferBytes / threads / 2;
    }

    /** The limit on reading and writing one log. */
    public double bytesPerSecondOfOne() {
        return bytesPerSecond / threads;
    }
}
