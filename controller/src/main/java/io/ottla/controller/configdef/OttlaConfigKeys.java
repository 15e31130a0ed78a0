package io.ottla.controller.configdef;

import io.ottla.controller.image.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The keys of topics and groups that Kafka lacks. They are internal, so DescribeConfigs shows them only where they are set. */
public final class OttlaConfigKeys {
    /** A key of brokers, which may have a listener's prefix. */
    public static final String SCRAM_DISCONNECT = "ottla.scram.disconnect.enable";

    /** A key of brokers. {@code ottla write} reads it, to tell if old records would expire at once. */
    public static final String RETENTION_FROM_ARRIVAL = "ottla.retention.from.arrival.enable";

    /** Of a topic, a long: how long consumers have to wait for a record after it was appended. */
    public static final String DELIVERY_DELAY_MS = "ottla.delivery.delay.ms";

    /** Of a topic, {@code none}, {@code id} or {@code full}: how far keys are checked against the schema registry. */
    public static final String KEY_VALIDATION = "ottla.key.schema.validation";

    /** The same for values. */
    public static final String VALUE_VALIDATION = "ottla.value.schema.validation";

    /** Of a topic, a boolean: whether DeleteTopics and DeleteRecords are refused. */
    public static final String DELETION_PROTECTION = "ottla.deletion.protection.enabled";

    /** A key of brokers: how long deleted records stay in the bin. Without it, there is no bin. */
    public static final String BIN_RETENTION_MS = "ottla.bin.retention.ms";

    /** Of a topic, a boolean: whether its deleted records go to the bin. */
    public static final String BIN_ENABLE = "ottla.bin.enable";

    /**
     * Of a topic, a boolean: whether {@code acks=all} waits for the leader's fsync. Brokers have its default under the
     * same name.
     */
    public static final String ACKS_ALL_FLUSH = "ottla.acks.all.flush.enable";

    /** The beginning of all keys of mirrors, of topics and of brokers. */
    public static final String OF_MIRRORS = "ottla.mirror.";
    /** Of a topic that is or was a mirror: where its records come from. See {@link TopicMirror}. */
    public static final String MIRROR_SOURCE = OF_MIRRORS + "source";
    /** Of such a topic: {@code reversing}, {@code copying}, {@code promoting} or {@code promoted}. */
    public static final String MIRROR_STATE = OF_MIRRORS + "state";
    /** Of such a topic, a list: the partitions that are no longer copied, each as {@code partition:reason}. */
    public static final String MIRROR_STOPPED = OF_MIRRORS + "stopped";
    /** Of a topic that has become a mirror by a reversal: the {@link Fork} of each partition. */
    public static final String MIRROR_FORKS = OF_MIRRORS + "forks";

    private static final String NO_VALIDATION = "none";

    /** Of a share group, an int: the pause before a record's second delivery. It doubles with each further one. */
    public static final String RETRY_BACKOFF_MS = "ottla.share.retry.backoff.ms";

    /** Of a share group, an int: the pause at which the doubling ends. */
    public static final String RETRY_BACKOFF_MAX_MS = "ottla.share.retry.backoff.max.ms";

    /** Of a share group, {@code none} or {@code key}: whether a record waits for the earlier ones with its key. */
    public static final String SHARE_ORDER = "ottla.share.order";

    /** Of a share group, a boolean: whether it has dead letters without naming a topic, and whether copies have headers. */
    public static final String DEAD_LETTERS = "ottla.share.dead.letters.enable";

    private OttlaConfigKeys() {}

    /** Tells if a topic with these values checks its keys or values against the schema registry. */
    public static boolean validates(ConfigValues topic) {
        return !topic.text(KEY_VALIDATION).equals(NO_VALIDATION)
                || !topic.text(VALUE_VALIDATION).equals(NO_VALIDATION);
    }

    /** Tells if a broker with these keys has a bin. */
    public static boolean hasBin(Map<String, String> given) {
        return !given.getOrDefault(BIN_RETENTION_MS, "0").strip().matches("0+");
    }

    /** Returns the keys that users set by hand on such a resource. Those of mirrors have their own command. */
    public static List<ConfigKey> setByUsers(ConfigResource.Type type) {
        if (type == ConfigResource.Type.TOPIC) {
            return Stream.of(ofTopic())
                    .filter(key -> !key.name().startsWith(OF_MIRRORS))
                    .toList();
        }
        return type == ConfigResource.Type.GROUP ? List.of(ofGroup()) : List.of();
    }

    static ConfigKey[] ofTopic() {
        return new ConfigKey[] {
            duration(DELIVERY_DELAY_MS, ConfigType.LONG, 0L),
            key(DELETION_PROTECTION, ConfigType.BOOLEAN, false, ConfigRule.ANY),
            key(BIN_ENABLE, ConfigType.BOOLEAN, true, ConfigRule.ANY),
            key(ACKS_ALL_FLUSH, ConfigType.BOOLEAN, false, ConfigRule.ANY),
            validation(KEY_VALIDATION),
            validation(VALUE_VALIDATION),
            key(MIRROR_SOURCE, ConfigType.STRING, "", ConfigRule.ANY),
            key(MIRROR_STATE, ConfigType.STRING, "", ConfigRule.ANY),
            key(MIRROR_FORKS, ConfigType.STRING, "", ConfigRule.ANY),
            key(MIRROR_STOPPED, ConfigType.LIST, List.of(), ConfigRule.ANY)
        };
    }

    static ConfigKey[] ofGroup() {
        return new ConfigKey[] {
            duration(RETRY_BACKOFF_MS, ConfigType.INT, 0),
            duration(RETRY_BACKOFF_MAX_MS, ConfigType.INT, 300_000),
            key(DEAD_LETTERS, ConfigType.BOOLEAN, false, ConfigRule.ANY),
            key(SHARE_ORDER, ConfigType.STRING, "none", new ConfigRule.OneOf(List.of("none", "key")))
        };
    }

    private static ConfigKey duration(String name, ConfigType type, Object defaultMs) {
        return key(name, type, defaultMs, new ConfigRule.Range(0, null));
    }

    private static ConfigKey validation(String name) {
        return key(name, ConfigType.STRING, NO_VALIDATION, new ConfigRule.OneOf(List.of(NO_VALIDATION, "id", "full")));
    }

    private static ConfigKey key(String name, ConfigType type, Object defaultValue, ConfigRule rule) {
        return new ConfigKey(name, type, false, defaultValue, rule, Importance.MEDIUM, UpdateMode.CLUSTER_WIDE, true);
    }
}
