package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a source's topic, sorted by what becomes of them. Pure.
 *
 * @param own the topic's own that travel
 * @param defaults its cluster's values that travel with it
 * @param dropped those that Ottla cannot take, and that applications may rely on
 * @param local those that are left out without harm to applications
 */
public record CopiedSettings(
        Map<String, String> own, Map<String, String> defaults, Map<String, String> dropped, Map<String, String> local) {

    /** The keys of Kafka, Confluent and Redpanda that say only how and where records are stored. */
    private static final Pattern OF_STORAGE = Pattern.compile("message\\.(format\\.version|downconversion\\.enable)"
            + "|(segment|flush|remote|local|confluent\\.(tier|placement|segment)|redpanda\\.(remote|leaders|storage|cloud_topic))\\..*"
            + "|(initial\\.)?retention\\.local\\..*|write\\.caching");

    /** A feature that Ottla lacks is not missed where it is turned off. */
    private static final Set<String> OFF = Set.of("", "false", "none", "disabled");

    public static CopiedSettings of(Way way, Map<String, String> own, Map<String, String> defaults) {
        var sorted = new CopiedSettings(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        Map<String, String> all = TopicKeyTable.setByUsers(own);
        all.putAll(TopicKeyTable.carriedDefaults(way, own.keySet(), defaults));
        all.forEach((key, value) -> {
            boolean travels = TopicKeyTable.travels(way, key);
            boolean stays = !travels && ConfigDefinitions.topic().find(key).isPresent();
            if (travels && isValid(key, value)) {
                (own.containsKey(key) ? sorted.own : sorted.defaults).put(key, value);
            } else if (stays || OF_STORAGE.matcher(key).matches()) {
                sorted.local.put(key, value);
            } else if (travels || !OFF.contains(value)) {
                sorted.dropped.put(key, value);
            }
        });
        return sorted;
    }

    /** All that travel. */
    public Map<String, String> copied() {
        Map<String, String> copied = new TreeMap<>(defaults);
        copied.putAll(own);
        return copied;
    }

    /**
     * The edits that make a mirror's settings those of its source. Its protection from deletion is copied only while it
     * has none: this cluster's operator relies on it, and has to lift it to delete a mirror that has stopped.
     */
    public static List<AlterableConfig> edits(Map<String, String> own, Map<String, String> ofSource) {
        Map<String, String> wanted = new TreeMap<>(ofSource);
        if (own.containsKey(OttlaConfigKeys.DELETION_PROTECTION)) {
            wanted.put(OttlaConfigKeys.DELETION_PROTECTION, own.get(OttlaConfigKeys.DELETION_PROTECTION));
        }
        return edits(
                own,
                wanted,
                own.keySet().stream()
                        .filter(key -> TopicKeyTable.travels(Way.MIRROR, key))
                        .toList());
    }

    /** @param deletable the keys that are deleted unless they are wanted */
    public static List<AlterableConfig> edits(
            Map<String, String> own, Map<String, String> wanted, Collection<String> deletable) {
        Stream<AlterableConfig> set = wanted.keySet().stream()
                .filter(key -> !wanted.get(key).equals(own.get(key)))
                .map(key -> Configs.Edit.SET.of(key, wanted.get(key)));
        Stream<AlterableConfig> deleted = deletable.stream()
                .filter(key -> own.containsKey(key) && !wanted.containsKey(key))
                .map(key -> Configs.Edit.DELETE.of(key, null));
        return Stream.concat(set, deleted).toList();
    }

    /** An older Kafka allows some values that this release refuses, such as tiny segments. */
    public static boolean isValid(String key, String value) {
        try {
            ConfigDefinitions.topic().get(key).parse(value);
            return true;
        } catch (InvalidConfigException invalid) {
            return false;
        }
    }
}
