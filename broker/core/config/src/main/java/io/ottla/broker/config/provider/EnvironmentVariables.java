package io.ottla.broker.config.provider;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Kafka's EnvVarConfigProvider: {@code ${env:NAME}} is the environment variable NAME.
 *
 * @param allowed matches the whole names of the variables that may be read
 */
record EnvironmentVariables(Map<String, String> environment, Pattern allowed) implements ConfigProvider {

    @Override
    public String value(String path, String key) throws NoValueException {
        if (!path.isEmpty()) {
            throw new NoValueException("takes the name of an environment variable alone, and not " + path + ":" + key);
        }
        if (!allowed.matcher(key).matches()) {
            throw new NoValueException("may not read the environment variable " + key + ", by its allowlist.pattern");
        }
        String value = environment.get(key);
        if (value == null) {
            throw new NoValueException("finds no environment variable " + key);
        }
        return value;
    }

    /** Leaves out the variables, which may be secret. */
    @Override
    public String toString() {
        return "EnvironmentVariables[" + allowed + "]";
    }
}
