package io.ottla.broker.observe.console.setting;

import io.ottla.storage.json.JsonObject;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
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
    static final byte OF_TOPIC = 1;
    static final byte OF_BROKER = 2;
    static final byte OF_ALL_BROKERS = 3;
    static final byte OF_FILE = 4;
    static final byte DEFAULT = 5;
    static final byte OF_GROUP = 8;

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
                .put("source", sourceName());
    }

    private String sourceName() {
        return switch (source) {
            case OF_TOPIC -> "topic";
            case OF_BROKER -> "broker";
            case OF_ALL_BROKERS -> "all brokers";
            case OF_FILE -> "broker's file";
            case DEFAULT -> "default";
            case OF_GROUP -> "group";
            default -> "elsewhere";
        };
    }
}
