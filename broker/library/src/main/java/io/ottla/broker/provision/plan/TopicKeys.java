package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.Map;
import java.util.TreeMap;

/** Knows the keys of topics that belong to other tools. */
final class TopicKeys {
    private TopicKeys() {}

    /** True for the keys that running moves and mirrors set. */
    static boolean isOfOtherTool(String key) {
        return key.endsWith(".replication.throttled.replicas") || key.startsWith(OttlaConfigKeys.OF_MIRRORS);
    }

    static Map<String, String> declarable(Map<String, String> config) {
        Map<String, String> kept = new TreeMap<>(config);
        kept.keySet().removeIf(TopicKeys::isOfOtherTool);
        return kept;
    }
}
