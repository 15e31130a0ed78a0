package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import java.util.List;
import java.util.Map;

/** The harms of a change to some keys of one topic, one group or the brokers, by the rules of {@link Safeguard}. */
public final class SettingHarms {
    private SettingHarms() {}

    /** False if no change of this key can do harm, whatever its owner. */
    public static boolean isGuarded(String key) {
        return Safeguard.OF_TOPICS.containsKey(key)
                || Safeguard.OF_GROUPS.containsKey(key)
                || Found.GUARDED_KEYS.stream()
                        .anyMatch(ofTopic ->
                                BrokerConfigs.brokerKeysOfTopic(ofTopic).contains(key));
    }

    /** @param before the group's own settings */
    public static List<String> inGroup(String id, Map<String, String> before, Map<String, String> after) {
        return Edit.ofSettings(ConfigDefinitions.group(), before, after).stream()
                .flatMap(edit -> Safeguard.harmInGroup(edit).stream())
                .map(harm -> "in the group " + id + ", " + harm)
                .toList();
    }

    /** @param before the values of {@link Found#GUARDED_KEYS} for a topic without its own */
    public static List<String> inDefaults(Map<String, String> before, Map<String, String> after) {
        return Edit.between(before, after).stream()
                .flatMap(edit -> Safeguard.harmInTopic(edit).stream())
                .map(harm -> "in all topics without a value of their own, " + harm)
                .toList();
    }
}
