package io.ottla.broker.console.setting;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigSource;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.Map;
import java.util.Objects;

/**
 * A setting of a topic, a group or a broker.
 *
 * @param value null if it has none, or is a secret
 * @param source the protocol's number for the place where the value was set
 * @param isDefault true also if the default was set again, as new clusters do for {@code min.insync.replicas}
 * @param inherited the key and value that would hold without this one; null if they are unknown
 */
public record Setting(
        String name,
        String value,
        byte source,
        boolean isDefault,
        boolean isSecret,
        boolean isReadOnly,
        String inherited) {
    private static final byte DEFAULT = ConfigSource.DEFAULT.id();
    private static final Map<Byte, String> SOURCE_NAMES = Map.of(
            ConfigSource.TOPIC.id(), "topic",
            ConfigSource.DYNAMIC_BROKER.id(), "broker",
            ConfigSource.DYNAMIC_DEFAULT_BROKER.id(), "all brokers",
            ConfigSource.STATIC_BROKER.id(), "broker's file",
            ConfigSource.DEFAULT.id(), "default",
            ConfigSource.GROUP.id(), "group");

    static Setting of(DescribeConfigsResourceResult config) {
        byte source = config.configSource();
        if (config.isSensitive()) {
            return new Setting(config.name(), null, source, source == DEFAULT, true, config.readOnly(), null);
        }
        boolean isDefault = source == DEFAULT
                || config.synonyms().stream()
                        .anyMatch(synonym ->
                                synonym.source() == DEFAULT && Objects.equals(synonym.value(), config.value()));
        String inherited = config.synonyms().stream()
                .skip(1)
                .findFirst()
                .map(synonym -> synonym.name() + "=" + synonym.value())
                .orElse(null);
        return new Setting(config.name(), config.value(), source, isDefault, false, config.readOnly(), inherited);
    }

    static Setting defaultOf(ConfigKey key) {
        return new Setting(key.name(), key.defaultText(), DEFAULT, true, false, false, null);
    }

    Setting unset() {
        return new Setting(name, null, DEFAULT, true, isSecret, isReadOnly, null);
    }

    /** Secrets are not changed in the console. So no page, plan or line of the log can hold one. */
    public boolean isChangeable() {
        return !isSecret && !isReadOnly;
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("name", name)
                .put("value", value)
                .put("secret", isSecret)
                .put("source", SOURCE_NAMES.getOrDefault(source, "elsewhere"));
    }
}
