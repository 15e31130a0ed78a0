package io.ottla.controller.configdef;

import io.ottla.controller.image.BrokerRegistration;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The feature by which a broker tells the defaults for topics in its file, such as {@code
 * ottla.defaults:log.retention.hours=24;log.segment.bytes=1048576}. A registration is the right place for them: each
 * start replaces it, it stays while the broker is down, and Kafka's controllers store features that they do not know.
 */
public final class DefaultsFeature {
    private static final String PREFIX = "ottla.defaults:";

    private DefaultsFeature() {}

    public static String nameFor(BrokerConfigs file) {
        StringJoiner name = new StringJoiner(";", PREFIX, "");
        for (String key : BrokerConfigs.keysOfTopicDefaults()) {
            if (file.given().containsKey(key)) {
                name.add(key + "=" + ConfigType.format(file.get(key)));
            }
        }
        return name.toString();
    }

    /** The part of a broker's file that it has told; empty for Kafka, and for releases up to 1.0.0. */
    public static Optional<BrokerConfigs> in(BrokerRegistration broker) {
        return broker.features().keySet().stream()
                .filter(name -> name.startsWith(PREFIX))
                .findFirst()
                .map(name -> BrokerConfigs.of(lines(name.substring(PREFIX.length()))));
    }

    private static Map<String, String> lines(String text) {
        Map<String, String> lines = new TreeMap<>();
        for (String line : text.split(";", -1)) {
            String[] parts = line.split("=", 2);
            if (parts.length == 2) {
                lines.put(parts[0], parts[1]);
            }
        }
        // A later release may know more keys and values.
        lines.entrySet().removeIf(line -> !isValid(line.getKey(), line.getValue()));
        return lines;
    }

    private static boolean isValid(String key, String text) {
        try {
            return ConfigDefinitions.broker()
                    .find(key)
                    .map(known -> known.parse(text))
                    .isPresent();
        } catch (InvalidConfigException unknownValue) {
            return false;
        }
    }
}
