package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.Map;
import java.util.Optional;

/** Stands in for a broker's rules in tests of the controller. Knows a few topic keys, and refuses the value "bad". */
public final class FakeConfigRules implements ConfigRules {
    private static final Map<String, String> TOPIC_DEFAULTS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "604800000",
            "retention.bytes", "-1",
            "min.compaction.lag.ms", "0",
            "delete.retention.ms", "86400000",
            "segment.bytes", "1073741824",
            "min.insync.replicas", "1",
            "unclean.leader.election.enable", "false");

    @Override
    public Optional<ApiError> rejection(
            ConfigResource resource, Map<String, String> configs, Map<String, String> before) {
        for (Map.Entry<String, String> config : configs.entrySet()) {
            if (config.getValue().equals("bad")) {
                return invalid("Invalid value bad for configuration " + config.getKey());
            }
            boolean isKnown = TOPIC_DEFAULTS.containsKey(config.getKey())
                    || config.getKey().startsWith("ottla.");
            if (resource.type() == ConfigResource.Type.TOPIC && !isKnown) {
                return invalid("Unknown topic config name: " + config.getKey());
            }
        }
        return Optional.empty();
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_CONFIG, message));
    }

    @Override
    public boolean isList(ConfigResource.Type type, String key) {
        return key.equals("cleanup.policy") || key.equals("log.cleanup.policy");
    }

    @Override
    public Optional<String> defaultValue(ConfigResource.Type type, String key) {
        return Optional.ofNullable(TOPIC_DEFAULTS.get(key));
    }

    @Override
    public String effectiveTopicValue(String key, Map<String, String> topicConfigs, int brokerId, ClusterImage image) {
        if (topicConfigs.containsKey(key)) {
            return topicConfigs.get(key);
        }
        String ofCluster = image.configs().ofCluster().getOrDefault(key, TOPIC_DEFAULTS.get(key));
        return image.configs().ofBroker(brokerId).getOrDefault(key, ofCluster);
    }
}
