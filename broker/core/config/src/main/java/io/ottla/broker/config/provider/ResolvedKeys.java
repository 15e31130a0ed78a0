package io.ottla.broker.config.provider;

import java.util.Map;

/**
 * Settings whose variables, such as {@code ${env:NAME}}, are replaced by their values.
 *
 * @param values all settings except {@code config.providers.*}
 * @param variables maps the key of a setting to the variables that were replaced in its value, with commas between them
 */
public record ResolvedKeys(Map<String, String> values, Map<String, String> variables) {

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return "ResolvedKeys" + variables;
    }
}
