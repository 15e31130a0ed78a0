package io.ottla.broker.coordinator.runtime;

import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;

/** Reads the numbers of replicas of a coordinator's topic. Kafka's defaults are not used: they need three brokers. */
public final class ReplicaCounts {
    /** Stands for a number that was not set. It follows from the number of brokers when the topic is created. */
    public static final short AS_MANY_AS_BROKERS = 0;

    private ReplicaCounts() {}

    /** The value of the key, or {@link #AS_MANY_AS_BROKERS} if it is not among the given ones. */
    public static int read(ConfigValues values, Map<String, String> given, String key) {
        return given.containsKey(key) ? ((Number) values.get(key)).intValue() : AS_MANY_AS_BROKERS;
    }
}
