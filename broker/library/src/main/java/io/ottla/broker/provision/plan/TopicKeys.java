package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Knows the keys of topics that belong to other tools, and the changes of keys that do harm. */
final class TopicKeys {
    static final String RETENTION_MS = "retention.ms";
    static final String RETENTION_BYTES = "retention.bytes";
    static final String DELETE_RETENTION_MS = "delete.retention.ms";
    static final String COMPACTION_LAG_MS = "min.compaction.lag.ms";
    static final String CLEANUP_POLICY = "cleanup.policy";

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

    /** Describes the harm of a change between two effective values. An absent value is an unknown default. */
    static Optional<String> harm(String key, Optional<String> before, Optional<String> after) {
        String change = key + " goes from " + shown(before) + " to " + shown(after);
        return switch (key) {
            case RETENTION_MS, RETENTION_BYTES, DELETE_RETENTION_MS, COMPACTION_LAG_MS ->
                onlyIf(
                        after.map(TopicKeys::limit).orElse(0L)
                                < before.map(TopicKeys::limit).orElse(Long.MAX_VALUE),
                        change + ", which may delete records");
            case CLEANUP_POLICY ->
                onlyIf(
                        !before.map(TopicKeys::policies).equals(after.map(TopicKeys::policies)),
                        change + ", which changes the records that are kept");
            case "remote.storage.enable" -> onlyIf(isOn(before) && !isOn(after), "its tiered storage ends");
            case "remote.log.copy.disable" -> onlyIf(!isOn(before) && isOn(after), "its uploads to tiered storage end");
            case OttlaConfigKeys.DELETION_PROTECTION ->
                onlyIf(isOn(before) && !isOn(after), "its protection from deletion ends");
            default -> Optional.empty();
        };
    }

    private static Optional<String> onlyIf(boolean isHarmful, String harm) {
        return isHarmful ? Optional.of(harm) : Optional.empty();
    }

    private static String shown(Optional<String> value) {
        return value.orElse("a default that the brokers do not tell");
    }

    private static long limit(String text) {
        try {
            long limit = Long.parseLong(text.trim());
            return limit < 0 ? Long.MAX_VALUE : limit;
        } catch (NumberFormatException leftToTheClusterToRefuse) {
            return Long.MAX_VALUE;
        }
    }

    private static Set<String> policies(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::trim).collect(Collectors.toSet());
    }

    private static boolean isOn(Optional<String> value) {
        return Boolean.parseBoolean(value.orElse("").trim());
    }
}
