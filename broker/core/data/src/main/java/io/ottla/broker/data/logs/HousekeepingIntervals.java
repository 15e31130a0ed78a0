package io.ottla.broker.data.logs;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The intervals of the periodic tasks in {@code Housekeeping}. A value of 0 or less turns a task off.
 */
public record HousekeepingIntervals(
        long retentionMs,
        long flushMs,
        long recoveryPointMs,
        long logStartMs,
        long highWatermarkMs,
        long producerExpiryMs) {

    public static HousekeepingIntervals of(ConfigValues values) {
        return new HousekeepingIntervals(
                values.longValue("log.retention.check.interval.ms"),
                values.longValue("log.flush.scheduler.interval.ms"),
                values.intValue("log.flush.offset.checkpoint.interval.ms"),
                values.intValue("log.flush.start.offset.checkpoint.interval.ms"),
                values.longValue("replica.high.watermark.checkpoint.interval.ms"),
                values.intValue("producer.id.expiration.check.interval.ms"));
    }
}
