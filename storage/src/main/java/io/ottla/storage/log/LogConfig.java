package io.ottla.storage.log;

import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.storage.retention.Retention;
import java.util.List;
import java.util.Map;

/**
 * The topic configuration that concerns the log. Units and defaults are those of Kafka's topic configs. The settings
 * for single batches are in {@link io.ottla.wire.batch.BatchRules}.
 *
 * @param retention {@code retention.ms} and {@code retention.bytes}, which apply if {@code cleanup} deletes
 * @param compaction the settings for compaction, which apply if {@code cleanup} compacts
 * @param logAppendTime whether {@code message.timestamp.type} is {@code LogAppendTime}
 * @param fileDeleteDelayMs {@code file.delete.delay.ms}: how long the files of a deleted segment stay for its readers
 */
public record LogConfig(
        SegmentConfig segments,
        FlushConfig flushes,
        CleanupPolicy cleanup,
        Retention retention,
        CompactionConfig compaction,
        boolean logAppendTime,
        long fileDeleteDelayMs,
        TierConfig tier) {

    private static final long DAY_MS = 24L * 60 * 60 * 1000;
    private static final long WEEK_MS = 7 * DAY_MS;

    /** Kafka's defaults. */
    public static final LogConfig DEFAULTS = of(Map.of());

    /**
     * Reads the topic's configs. Missing configs have their defaults. Configs that do not concern the log are ignored.
     *
     * @throws NumberFormatException when a value is no number; callers have checked the values before
     */
    public static LogConfig of(Map<String, String> topicConfigs) {
        Values values = new Values(topicConfigs);
        Retention retention =
                new Retention(values.number("retention.ms", WEEK_MS), values.number("retention.bytes", -1));
        return new LogConfig(
                new SegmentConfig(
                        (int) values.number("segment.bytes", 1 << 30),
                        values.number("segment.ms", WEEK_MS),
                        values.number("segment.jitter.ms", 0),
                        (int) values.number("segment.index.bytes", 10 << 20),
                        (int) values.number("index.interval.bytes", 4096)),
                new FlushConfig(
                        values.number("flush.messages", Long.MAX_VALUE), values.number("flush.ms", Long.MAX_VALUE)),
                CleanupPolicy.of(List.of(values.text("cleanup.policy", "delete").split(" *, *", -1))),
                retention,
                new CompactionConfig(
                        Double.parseDouble(values.text("min.cleanable.dirty.ratio", "0.5")),
                        values.number("min.compaction.lag.ms", 0),
                        values.number("max.compaction.lag.ms", Long.MAX_VALUE),
                        values.number("delete.retention.ms", DAY_MS)),
                "LogAppendTime".equals(values.text("message.timestamp.type", "CreateTime")),
                values.number("file.delete.delay.ms", 60_000),
                TierConfig.of(retention, topicConfigs::get));
    }

    /**
     * The maximum age of the active segment. In a compacted topic it is limited by {@code max.compaction.lag.ms},
     * because active segments are not compacted (KIP-354).
     */
    public long segmentMsMax() {
        boolean lagLimited = cleanup.compacts() && compaction.maxLagMs() > 0;
        return lagLimited ? Math.min(compaction.maxLagMs(), segments.ms()) : segments.ms();
    }

    private record Values(Map<String, String> configs) {
        String text(String name, String byDefault) {
            return configs.getOrDefault(name, byDefault).strip();
        }

        long number(String name, long byDefault) {
            String value = configs.get(name);
            return value == null ? byDefault : Long.parseLong(value.strip());
        }
    }
}
