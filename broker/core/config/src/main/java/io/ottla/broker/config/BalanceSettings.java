package io.ottla.broker.config;

import java.util.Map;

/** @param bytesPerSecond the throttle under which the cluster fills new brokers; 0 if it leaves them empty */
public record BalanceSettings(long bytesPerSecond) {
    public static BalanceSettings of(Map<String, String> given) {
        return new BalanceSettings(
                OttlaKeys.number(given, OttlaKeys.BALANCE_BYTES_PER_SECOND, "a whole number of bytes, or 0 for off")
                        .orElse(0));
    }
}
