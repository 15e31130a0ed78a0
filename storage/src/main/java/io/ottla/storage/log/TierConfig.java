package io.ottla.storage.log;

import io.ottla.storage.retention.Retention;
import java.util.function.Function;

/**
 * A topic's settings for tiered storage (KIP-405, KIP-1241). Values that refer to other settings are resolved.
 *
 * @param isEnabled {@code remote.storage.enable}
 * @param localRetention how long uploaded segments stay on disk
 * @param isCopyDisabled {@code remote.log.copy.disable}
 * @param deletesOnDisable {@code remote.log.delete.on.disable}
 * @param copyLagMs the age at which a closed segment is uploaded; negative for no limit
 * @param copyLagBytes the size of the later records at which a closed segment is uploaded; negative for no limit
 */
public record TierConfig(
        boolean isEnabled,
        Retention localRetention,
        boolean isCopyDisabled,
        boolean deletesOnDisable,
        long copyLagMs,
        long copyLagBytes) {
    private static final long AS_WHOLE_RETENTION = -2;
    private static final long AS_LOCAL_RETENTION = -1;

    /**
     * @param whole the retention across both tiers
     * @param configs returns the value of a topic config, or null for its default
     */
    public static TierConfig of(Retention whole, Function<String, ?> configs) {
        long localMs = number(configs.apply("local.retention.ms"), AS_WHOLE_RETENTION);
        long localBytes = number(configs.apply("local.retention.bytes"), AS_WHOLE_RETENTION);
        Retention local = new Retention(
                localMs == AS_WHOLE_RETENTION ? whole.retentionMs() : localMs,
                localBytes == AS_WHOLE_RETENTION ? whole.retentionBytes() : localBytes);
        long lagMs = number(configs.apply("remote.copy.lag.ms"), 0);
        long lagBytes = number(configs.apply("remote.copy.lag.bytes"), AS_LOCAL_RETENTION);
        return new TierConfig(
                isTrue(configs.apply("remote.storage.enable")),
                local,
                isTrue(configs.apply("remote.log.copy.disable")),
                isTrue(configs.apply("remote.log.delete.on.disable")),
                lagMs == AS_LOCAL_RETENTION ? local.retentionMs() : lagMs,
                lagBytes == AS_LOCAL_RETENTION ? local.retentionBytes() : lagBytes);
    }

    private static long number(Object value, long byDefault) {
        return value == null ? byDefault : Long.parseLong(value.toString().strip());
    }

    private static boolean isTrue(Object value) {
        return Boolean.parseBoolean(String.valueOf(value).strip());
    }
}
