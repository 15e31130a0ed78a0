package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the settings of a source's topic that its mirror gets. Pure. */
final class CopiedSettings {
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";

    /** These are copied even where they are defaults, since the defaults here may delete or refuse more. */
    private static final Set<String> EFFECTIVE = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.compaction.lag.ms",
            "max.message.bytes",
            TIMESTAMP_TYPE);

    /** These concern the brokers and the storage of one cluster. */
    private static final Pattern LOCAL =
            Pattern.compile("min\\.insync\\.replicas|.*\\.throttled\\.replicas|(remote|local|ottla\\.mirror)\\..*");

    private CopiedSettings() {}

    static Map<String, String> of(Configs.Described source) {
        Map<String, String> copied = source.values(entry -> (EFFECTIVE.contains(entry.name()) || source.isOwn(entry))
                && isCopied(entry.name())
                && isValid(entry.name(), entry.value()));
        if (copied.containsKey(OttlaConfigKeys.DELIVERY_DELAY_MS)) {
            // A delay brings its own type of timestamps.
            copied.remove(TIMESTAMP_TYPE, "CreateTime");
        }
        return copied;
    }

    /** The edits that make a mirror's settings those of its source. */
    static List<IncrementalAlterConfigsRequest.AlterableConfig> edits(
            Map<String, String> own, Map<String, String> wanted) {
        Stream<IncrementalAlterConfigsRequest.AlterableConfig> set = wanted.keySet().stream()
                .filter(key -> !wanted.get(key).equals(own.get(key)))
                .map(key -> Configs.Edit.SET.of(key, wanted.get(key)));
        Stream<IncrementalAlterConfigsRequest.AlterableConfig> deleted = own.keySet().stream()
                .filter(key -> isCopied(key) && !wanted.containsKey(key))
                .map(key -> Configs.Edit.DELETE.of(key, null));
        return Stream.concat(set, deleted).toList();
    }

    private static boolean isCopied(String key) {
        return ConfigDefinitions.topic().find(key).isPresent()
                && !LOCAL.matcher(key).matches();
    }

    /** An older Kafka allows some values that this release refuses, such as tiny segments. */
    private static boolean isValid(String key, String value) {
        try {
            ConfigDefinitions.topic().get(key).parse(value);
            return true;
        } catch (InvalidConfigException invalid) {
            return false;
        }
    }
}
