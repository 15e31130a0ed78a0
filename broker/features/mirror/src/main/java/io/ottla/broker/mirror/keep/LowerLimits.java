package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Notes the settings of brokers that give applications less room here than at the source. */
record LowerLimits(Round round) {
    /** What a lower value does. Whether an application relies on the higher one is unknown. */
    private static final Map<String, String> EFFECTS = new TreeMap<>(Map.of(
            "transaction.max.timeout.ms", "producers with a longer transaction.timeout.ms are refused",
            "group.max.session.timeout.ms", "consumers with a longer session.timeout.ms are refused",
            "offsets.retention.minutes", "groups without members lose their offsets sooner"));

    /** Finds nothing if the brokers' user lacks DescribeConfigs on the cluster, or if the source lacks that API. */
    void find() {
        for (var broker : round.metadata.brokers().stream().limit(1).toList()) {
            var resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.nodeId()));
            try {
                Configs.describe(round.source, List.of(resource), List.copyOf(EFFECTS.keySet()))
                        .forEach(reply -> compare(reply.value().values()));
            } catch (IOException untold) {
                round.findings.remark(
                        round.followedTopics(),
                        "the limits of the source's brokers are not compared: " + untold.getMessage());
            }
        }
    }

    private void compare(Map<String, String> ofSource) {
        EFFECTS.forEach((key, effect) -> {
            String there = ofSource.getOrDefault(key, "");
            int here = (Integer) round.view.brokerConfigs().get(key);
            if (there.matches("\\d{1,18}") && Long.parseLong(there) > here) {
                round.findings.remark(
                        round.followedTopics(),
                        key + " is " + there + " at the source, but " + here + " here, so " + effect
                                + ". Raise it in the settings of the brokers here");
            }
        });
    }
}
