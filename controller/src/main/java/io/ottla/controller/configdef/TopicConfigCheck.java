package io.ottla.controller.configdef;

import java.util.LinkedHashMap;
import java.util.Map;

/** Checks a topic's configuration: unknown keys, invalid values, and values that contradict each other. */
public final class TopicConfigCheck {

    private static final String REMOTE = "remote.storage.enable";
    private static final String DEAD_LETTERS = "errors.deadletterqueue.group.enable";
    private static final String SCHEMAS_TOPIC = "_schemas";

    private TopicConfigCheck() {}

    /**
     * Checks a whole configuration. Entries that an older Kafka has accepted may stay as they are.
     *
     * @param before the topic's configuration before the change
     * @param after the topic's configuration after the change
     * @param broker provides the defaults for keys that the topic leaves unset
     * @throws InvalidConfigException when the configuration is invalid, with Kafka's message
     */
    public static void check(Map<String, String> before, Map<String, String> after, BrokerConfigs broker) {
        Map<String, String> changed = new LinkedHashMap<>(after);
        changed.entrySet().removeIf(before.entrySet()::contains);
        for (String name : changed.keySet()) {
            if (ConfigDefinitions.topic().find(name).isEmpty()) {
                throw new InvalidConfigException("Unknown topic config name: " + name);
            }
        }
        ConfigDefinitions.topic().parse(changed);
        ConfigValues values = broker.topicValues(after);
        checkCompactionLag(values);
        checkRemoteStorage(before, values, broker);
    }

    /** Checks that a topic with a valid configuration can deliver late, if it is asked to. */
    static void checkDelay(String topic, Map<String, String> after) {
        String delay = OttlaConfigKeys.DELIVERY_DELAY_MS;
        if (ConfigDefinitions.topic()
                .get(delay)
                .parse(after.getOrDefault(delay, "0"))
                .equals(0L)) {
            return;
        }
        if (topic.startsWith("__")) {
            throw new InvalidConfigException(
                    delay + " cannot be set for internal topics, whose names start with '__'.");
        }
        if (after.getOrDefault("message.timestamp.type", "").trim().equals("CreateTime")) {
            throw new InvalidConfigException(
                    delay + " needs the broker's timestamps. Delete the topic's message.timestamp.type,"
                            + " or set it to LogAppendTime.");
        }
    }

    /** Keeps validation from the topics that brokers write to themselves. Their records have no schemas. */
    static void checkValidation(String topic, Map<String, String> configs, BrokerConfigs broker) {
        if (!configs.containsKey(OttlaConfigKeys.KEY_VALIDATION)
                && !configs.containsKey(OttlaConfigKeys.VALUE_VALIDATION)) {
            return;
        }
        ConfigValues values = broker.topicValues(configs);
        if (!OttlaConfigKeys.validates(values)) {
            return;
        }
        String keys = OttlaConfigKeys.KEY_VALIDATION + " and " + OttlaConfigKeys.VALUE_VALIDATION;
        if (topic.startsWith("__") || topic.equals(SCHEMAS_TOPIC)) {
            throw new InvalidConfigException(keys + " must be none for " + SCHEMAS_TOPIC
                    + ", and for internal topics, whose names start with '__'.");
        }
        if (values.booleanValue(DEAD_LETTERS)) {
            throw new InvalidConfigException(keys + " must be none for a topic with " + DEAD_LETTERS
                    + "=true, which has to take the records of any topic.");
        }
    }

    private static void checkCompactionLag(ConfigValues values) {
        long min = values.longValue("min.compaction.lag.ms");
        long max = values.longValue("max.compaction.lag.ms");
        if (min > max) {
            throw new InvalidConfigException("conflict topic config setting min.compaction.lag.ms (" + min
                    + ") > max.compaction.lag.ms (" + max + ")");
        }
    }

    private static void checkRemoteStorage(Map<String, String> before, ConfigValues values, BrokerConfigs broker) {
        if (values.booleanValue(REMOTE)) {
            if (!(Boolean) broker.get(TierConfigCheck.SYSTEM)) {
                throw new InvalidConfigException("Tiered Storage functionality is disabled in the broker. "
                        + "Topic cannot be configured with remote log storage.");
            }
            TierConfigCheck.checkTopic(values);
            return;
        }
        boolean wasOn =
                Boolean.parseBoolean(before.getOrDefault(REMOTE, "false").strip());
        if (wasOn && !values.booleanValue("remote.log.delete.on.disable")) {
            throw new InvalidConfigException("It is invalid to disable remote storage without deleting remote data. "
                    + "If you want to keep the remote data and turn to read only, please set "
                    + "`remote.storage.enable=true,remote.log.copy.disable=true`. "
                    + "If you want to disable remote storage and delete all remote data, please set "
                    + "`remote.storage.enable=false,remote.log.delete.on.disable=true`.");
        }
    }
}
