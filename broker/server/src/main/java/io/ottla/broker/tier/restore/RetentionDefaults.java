package io.ottla.broker.tier.restore;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The brokers' defaults that delete records. A restored topic must not get shorter ones from its new cluster. */
public final class RetentionDefaults {

    private static final String POLICY = "cleanup.policy";
    private static final List<String> LIMITS =
            List.of("retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes");

    private RetentionDefaults() {}

    /** The values, under the keys of a topic. */
    public static Map<String, String> of(BrokerConfigs broker) {
        return of(broker.topicValues(Map.of()));
    }

    /** @param values those of a topic without settings of its own */
    static Map<String, String> of(ConfigValues values) {
        Map<String, String> defaults = new TreeMap<>();
        defaults.put(POLICY, String.join(",", values.list(POLICY)));
        LIMITS.forEach(key -> defaults.put(key, Long.toString(values.longValue(key))));
        return defaults;
    }
}
