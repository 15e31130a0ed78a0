package io.ottla.broker.net.dispatch.quota;

import io.ottla.controller.configdef.ConfigValues;
import java.util.concurrent.TimeUnit;

/**
 * The time over which a rate is measured.
 *
 * @param samples the number of samples in it, including the one that has just begun ({@code quota.window.num})
 * @param sampleMs the length of a sample ({@code quota.window.size.seconds})
 */
public record QuotaWindow(int samples, long sampleMs) {

    public static QuotaWindow of(ConfigValues values) {
        return new QuotaWindow(
                values.intValue("quota.window.num"),
                TimeUnit.SECONDS.toMillis(values.intValue("quota.window.size.seconds")));
    }

    /** Usage that is older than this does not count. */
    public long totalMs() {
        return samples * sampleMs;
    }

    /**
     * The largest amount that an idle client can use at once without being throttled, if its limit is
     * {@code perSecond}.
     */
    double burst(double perSecond) {
        return perSecond * (samples - 1) * sampleMs / TimeUnit.SECONDS.toMillis(1);
    }
}
