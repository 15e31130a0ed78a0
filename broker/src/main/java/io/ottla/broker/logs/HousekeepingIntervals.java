package io.ottla.broker.logs;

/**
 * The intervals of the periodic tasks in {@code Housekeeping}. A value of 0 or less turns a task off.
 *
 * @param retentionMs {@code log.retention.check.interval.ms}
 * @param flushMs {@code log.flush.scheduler.interval.ms}
 * @param recoveryPointMs {@code log.flush.offset.checkpoint.interval.ms}
 * @param logStartMs {@code log.flush.start.offset.checkpoint.interval.ms}
 * @param highWatermarkMs {@code replica.high.watermark.checkpoint.interval.ms}
 * @param producerExpiryMs {@code producer.id.expiration.check.interval.ms}
 */
public record HousekeepingIntervals(
        long retentionMs,
        long flushMs,
        long recoveryPointMs,
        long logStartMs,
        long highWatermarkMs,
        long producerExpiryMs) {}
