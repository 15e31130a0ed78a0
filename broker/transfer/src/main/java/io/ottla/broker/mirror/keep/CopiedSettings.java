package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of a source's topic, sorted by what becomes of them. Pure.
 *
 * @param copied those that the mirror gets
 * @param dropped those that Ottla cannot take, and that applications may rely on
 * @param local the keys that are left out without harm to applications
 */
public record CopiedSettings(Map<String, String> copied, Map<String, String> dropped, Set<String> local) {
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String DELETE_RETENTION = "delete.retention.ms";
    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    /** Stands for a value that the source does not tell. */
    private static final String SECRET = "(hidden)";

    private static final List<String> TIMESTAMP_LIMITS =
            List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");

    /** Up to Kafka 3.9, this holds in the place of each of the two limits that is not set. */
    private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    /** These are copied even where they are defaults, since the defaults here may delete or refuse more. */
    private static final Set<String> EFFECTIVE = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            DELETE_RETENTION,
            "min.compaction.lag.ms",
            "max.compaction.lag.ms",
            "max.message.bytes",
            TIMESTAMP_TYPE);

    /** These concern the brokers and the storage of one cluster. */
    private static final Pattern LOCAL =
            Pattern.compile("min\\.insync\\.replicas|.*\\.throttled\\.replicas|(remote|local|ottla\\.mirror)\\..*");

    /** The keys of Kafka, Confluent and Redpanda that say only how and where records are stored. */
    private static final Pattern OF_STORAGE = Pattern.compile("message\\.(format\\.version|downconversion\\.enable)"
            + "|(segment|flush|confluent\\.(tier|placement|segment)|redpanda\\.(remote|leaders))\\..*"
            + "|(initial\\.)?retention\\.local\\..*|write\\.caching");

    /** A feature that Ottla lacks is not missed where it is turned off. */
    private static final Set<String> OFF = Set.of("", "false", "none", "disabled");

    public static CopiedSettings of(Configs.Described source) {
        Map<String, String> copied = new TreeMap<>();
        Map<String, String> dropped = new TreeMap<>();
        Set<String> local = new TreeSet<>();
        translated(source).forEach((key, value) -> {
            if (isCopied(key) && !value.equals(SECRET) && isValid(key, value)) {
                copied.put(key, value);
            } else if (LOCAL.matcher(key).matches() || OF_STORAGE.matcher(key).matches()) {
                local.add(key);
            } else if (isCopied(key) || !OFF.contains(value)) {
                dropped.put(key, value);
            }
        });
        local.removeIf(key -> key.startsWith(OttlaConfigKeys.OF_MIRRORS));
        if (copied.containsKey(OttlaConfigKeys.DELIVERY_DELAY_MS)) {
            // A delay brings its own type of timestamps.
            copied.remove(TIMESTAMP_TYPE, "CreateTime");
        }
        return new CopiedSettings(copied, dropped, local);
    }

    /** The topic's own settings and the defaults that count, as this release would write them. */
    private static Map<String, String> translated(Configs.Described source) {
        Map<String, String> values = source.values(entry -> EFFECTIVE.contains(entry.name()) || source.isOwn(entry));
        source.entries().stream().filter(source::isOwn).forEach(entry -> values.putIfAbsent(entry.name(), SECRET));
        Map<String, String> all = source.values();
        for (String key : TIMESTAMP_LIMITS) {
            String limit = all.getOrDefault(key, UNLIMITED);
            values.put(key, limit.equals(UNLIMITED) ? all.getOrDefault(TIMESTAMP_DIFFERENCE, UNLIMITED) : limit);
        }
        values.remove(TIMESTAMP_DIFFERENCE);
        // Redpanda writes "for ever" in this way.
        values.replace(DELETE_RETENTION, "-1", UNLIMITED);
        return values;
    }

    /**
     * The edits that make a mirror's settings those of its source. Its protection from deletion is copied only while it
     * has none: this cluster's operator relies on it, and has to lift it to delete a mirror that has stopped.
     */
    static List<IncrementalAlterConfigsRequest.AlterableConfig> edits(
            Map<String, String> own, Map<String, String> ofSource) {
        Map<String, String> wanted = new TreeMap<>(ofSource);
        if (own.containsKey(OttlaConfigKeys.DELETION_PROTECTION)) {
            wanted.put(OttlaConfigKeys.DELETION_PROTECTION, own.get(OttlaConfigKeys.DELETION_PROTECTION));
        }
        return edits(
                own,
                wanted,
                own.keySet().stream().filter(CopiedSettings::isCopied).toList());
    }

    /** @param deletable the keys that are deleted unless they are wanted */
    static List<IncrementalAlterConfigsRequest.AlterableConfig> edits(
            Map<String, String> own, Map<String, String> wanted, Collection<String> deletable) {
        Stream<IncrementalAlterConfigsRequest.AlterableConfig> set = wanted.keySet().stream()
                .filter(key -> !wanted.get(key).equals(own.get(key)))
                .map(key -> Configs.Edit.SET.of(key, wanted.get(key)));
        Stream<IncrementalAlterConfigsRequest.AlterableConfig> deleted = deletable.stream()
                .filter(key -> own.containsKey(key) && !wanted.containsKey(key))
                .map(key -> Configs.Edit.DELETE.of(key, null));
        return Stream.concat(set, deleted).toList();
    }

    private static boolean isCopied(String key) {
        return ConfigDefinitions.topic().find(key).isPresent()
                && !LOCAL.matcher(key).matches();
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
