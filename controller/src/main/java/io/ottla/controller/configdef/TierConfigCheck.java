package io.ottla.controller.configdef;

import java.util.List;

/** Checks that the limits of tiered storage fit together. The messages are Kafka's, since clients may match them. */
final class TierConfigCheck {
    static final String SYSTEM = "remote.log.storage.system.enable";

    private static final List<String> UNITS = List.of("bytes", "ms");
    private static final long UNLIMITED = -1;
    private static final long AS_WHOLE = -2;

    private TierConfigCheck() {}

    /** Checks the values of a tiered topic. */
    static void checkTopic(ConfigValues topic) {
        if (!topic.list("cleanup.policy").stream().allMatch("delete"::equals)) {
            throw new InvalidConfigException("Remote log storage only supports topics with cleanup.policy=delete or"
                    + " cleanup.policy being an empty list.");
        }
        checkLimits(topic, "");
        for (String unit : UNITS) {
            if (topic.booleanValue("remote.log.copy.disable")
                    && local(topic, unit) != topic.longValue("retention." + unit)) {
                throw new InvalidConfigException("When `remote.log.copy.disable` is set to true, the `local.retention."
                        + unit + "` and `retention." + unit + "` must be set to the identical value because there will"
                        + " be no more logs copied to the remote storage.");
            }
        }
    }

    /** @param prefix turns the name of a topic's key into the one for the message */
    static void checkLimits(ConfigValues topic, String prefix) {
        for (String unit : UNITS) {
            long whole = topic.longValue("retention." + unit);
            long local = local(topic, unit);
            if (whole >= 0 && (local == UNLIMITED || local > whole)) {
                String wholeKey = prefix + "retention." + unit;
                throw InvalidConfigException.of(
                        prefix + "local.retention." + unit,
                        local,
                        local == UNLIMITED
                                ? "Value must not be -1 as " + wholeKey + " value is set as " + whole + "."
                                : "Value must not be more than " + wholeKey + " property value: " + whole);
            }
        }
        for (String unit : UNITS) {
            long lag = topic.longValue("remote.copy.lag." + unit);
            long local = local(topic, unit);
            if (local >= 0 && lag > local) {
                throw InvalidConfigException.of(
                        prefix + "remote.copy.lag." + unit,
                        lag,
                        "Value must not exceed " + prefix + "local.retention." + unit + " (effective value: " + local
                                + ")");
            }
        }
    }

    private static long local(ConfigValues topic, String unit) {
        long local = topic.longValue("local.retention." + unit);
        return local == AS_WHOLE ? topic.longValue("retention." + unit) : local;
    }
}
