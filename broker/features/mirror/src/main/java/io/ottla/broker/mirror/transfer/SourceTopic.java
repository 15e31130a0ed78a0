package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings of a topic in a live cluster, as this release would write them.
 *
 * @param defaults the values of all other keys
 * @param unconfirmed the keys of the defaults on which no two brokers agree
 */
public record SourceTopic(String name, Map<String, String> own, Map<String, String> defaults, Set<String> unconfirmed) {

    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    /** Up to Kafka 3.9, this holds in the place of each of the two limits that is not set. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    /** The values by which a topic keeps all its records. */
    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "");

    /** The values that delete no records, for a source that tells no settings. */
    private static final Map<String, String> UNTOLD =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    /** A topic of a source that lacks DescribeConfigs. */
    static SourceTopic untold(String name) {
        return new SourceTopic(name, Map.of(), UNTOLD, UNTOLD.keySet());
    }

    /** True if the source lacks DescribeConfigs. Each response of a broker leads to more defaults than these. */
    public boolean isUntold() {
        return defaults.equals(UNTOLD);
    }

    /** The answer of one broker. */
    static SourceTopic of(Configs.Described described) {
        Map<String, String> values = described.values();
        for (String key : List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms")) {
            values.putIfAbsent(key, UNLIMITED);
            values.replace(key, UNLIMITED, values.getOrDefault(TIMESTAMP_DIFFERENCE, UNLIMITED));
        }
        // Redpanda writes "for ever" in this way.
        values.replace("delete.retention.ms", "-1", UNLIMITED);
        Map<String, String> own = new TreeMap<>();
        described.entries().stream()
                .filter(entry -> described.isOwn(entry) && !entry.name().equals(TIMESTAMP_DIFFERENCE))
                .forEach(entry ->
                        own.put(entry.name(), Objects.requireNonNullElse(values.remove(entry.name()), "(hidden)")));
        return new SourceTopic(described.resource().name(), own, values, Set.of());
    }

    /** The values that hold for the topic. */
    public Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(defaults);
        values.putAll(own);
        return values;
    }

    /** Sorts the settings. An unconfirmed default gets its {@code former} value, or else one that removes no records. */
    public CopiedSettings sorted(Way way, Map<String, String> former) {
        Map<String, String> safe = new TreeMap<>(defaults);
        for (String key : unconfirmed) {
            // The policy "delete" leaves the decision to the limits.
            safe.compute(
                    key,
                    (any, told) ->
                            former.getOrDefault(key, told.equals("delete") ? told : KEEP_ALL.getOrDefault(key, told)));
        }
        return CopiedSettings.of(way, own, safe);
    }
}
