package io.ottla.controller.configdef;

/** The keys of topics and groups that Kafka lacks. They are internal, so DescribeConfigs shows them only where they are set. */
public final class OttlaConfigKeys {
    /** Of a topic, a long: how long consumers have to wait for a record after it was appended. */
    public static final String DELIVERY_DELAY_MS = "ottla.delivery.delay.ms";

    /** Of a share group, an int: the pause before a record's second delivery. It doubles with each further one. */
    public static final String RETRY_BACKOFF_MS = "ottla.share.retry.backoff.ms";

    /** Of a share group, an int: the pause at which the doubling ends. */
    public static final String RETRY_BACKOFF_MAX_MS = "ottla.share.retry.backoff.max.ms";

    private OttlaConfigKeys() {}

    static ConfigKey[] ofTopic() {
        return new ConfigKey[] {duration(DELIVERY_DELAY_MS, ConfigType.LONG, 0L)};
    }

    static ConfigKey[] ofGroup() {
        return new ConfigKey[] {
            duration(RETRY_BACKOFF_MS, ConfigType.INT, 0), duration(RETRY_BACKOFF_MAX_MS, ConfigType.INT, 300_000)
        };
    }

    private static ConfigKey duration(String name, ConfigType type, Object defaultMs) {
        return new ConfigKey(
                name,
                type,
                false,
                defaultMs,
                new ConfigRule.Range(0, null),
                Importance.MEDIUM,
                UpdateMode.CLUSTER_WIDE,
                true);
    }
}
