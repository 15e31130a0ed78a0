package io.ottla.controller.configdef;

import java.util.List;

/**
 * The description of a configuration key in an answer to DescribeConfigs. Immutable.
 *
 * @param value the text of the effective value; null for no value and for sensitive keys
 * @param source the layer that the value comes from
 * @param readOnly the key cannot be changed while the broker runs
 * @param sensitive the value is hidden
 * @param typeId the protocol's number for the type
 * @param synonyms the values of the key and its synonyms in all layers, in order of precedence
 */
public record ConfigDescription(
        String name,
        String value,
        ConfigSource source,
        boolean readOnly,
        boolean sensitive,
        byte typeId,
        List<Synonym> synonyms) {

    ConfigDescription from(ConfigSource other) {
        return new ConfigDescription(name, value, other, readOnly, sensitive, typeId, synonyms);
    }

    ConfigDescription withValue(String other) {
        return new ConfigDescription(name, other, source, readOnly, sensitive, typeId, synonyms);
    }

    /** Puts another value in each layer below the topic. */
    ConfigDescription withDefault(String other) {
        List<Synonym> layers = synonyms.stream()
                .map(each -> each.source == ConfigSource.TOPIC ? each : new Synonym(each.name, other, each.source))
                .toList();
        String effective = source == ConfigSource.TOPIC ? value : other;
        return new ConfigDescription(name, effective, source, readOnly, sensitive, typeId, layers);
    }

    /** The value of the key, or of a synonym, in one layer. */
    public record Synonym(String name, String value, ConfigSource source) {

        Synonym withoutValue() {
            return new Synonym(name, null, source);
        }
    }
}
