package io.ottla.broker.tier;

import io.ottla.controller.configdef.ConfigValues;
import io.ottla.storage.object.StoreSettings;
import java.util.random.RandomGenerator;

/**
 * The settings of tiered storage that hold until the broker stops.
 *
 * @param intervalMs how often retention is applied, and the bucket's owner and deleted topics are looked up
 */
public record TierSettings(StoreSettings store, String keyPrefix, long intervalMs, Backoff backoff) {
    /** An hour, with the default interval. */
    private static final int INTERVALS_PER_SURVEY = 120;

    /** @param jitter the share by which a pause varies */
    public record Backoff(long firstMs, long maxMs, double jitter) {
        /** The pause after this many failures in a row. */
        public long pauseMs(int failures, RandomGenerator random) {
            double pauseMs = Math.min((double) maxMs, Math.scalb((double) firstMs, failures - 1));
            return (long) (pauseMs * (1 - jitter * random.nextDouble()));
        }
    }

    public static TierSettings of(StoreSettings store, String keyPrefix, ConfigValues values) {
        return new TierSettings(
                store,
                keyPrefix,
                Math.min(values.longValue("remote.log.manager.task.interval.ms"), Integer.MAX_VALUE),
                new Backoff(
                        values.longValue("remote.log.manager.task.retry.backoff.ms"),
                        values.longValue("remote.log.manager.task.retry.backoff.max.ms"),
                        values.doubleValue("remote.log.manager.task.retry.jitter")));
    }

    /** How often the bucket is searched for what other brokers have left behind. */
    long surveyIntervalMs() {
        return intervalMs * INTERVALS_PER_SURVEY;
    }
}
