package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reduces the replication factors of internal topics to one, for a node that is alone. With the settings of a larger
 * cluster, groups and transactions would otherwise wait for ever for more brokers.
 */
final class ReplicationFactors {
    private static final List<String> REPLICAS_OF_INTERNAL_TOPICS = List.of(
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "share.coordinator.state.topic.replication.factor");

    /**
     * These keys are set to one only if they are not configured. A higher value does no harm, since a partition with
     * one replica never needs more than one in sync.
     */
    private static final List<String> IN_SYNC_REPLICAS_OF_INTERNAL_TOPICS =
            List.of("transaction.state.log.min.isr", "share.coordinator.state.topic.min.isr");

    private static final String REPLICAS_OF_TOPICS = "default.replication.factor";

    private ReplicationFactors() {}

    /**
     * Sets the replication factors of internal topics in {@code properties} to one. Returns a warning for each
     * configured factor above one, {@code default.replication.factor} included.
     *
     * @param properties all configured keys, with valid values
     */
    static List<String> limitToOne(Map<String, String> properties) {
        List<String> warnings = new ArrayList<>();
        BrokerConfigs given = BrokerConfigs.of(properties);
        for (String key : REPLICAS_OF_INTERNAL_TOPICS) {
            String asked = properties.put(key, "1");
            if (asked != null && ((Short) given.get(key)) > 1) {
                warnings.add(key + " is " + asked.strip() + ", but this node is alone: Ottla uses 1");
            }
        }
        IN_SYNC_REPLICAS_OF_INTERNAL_TOPICS.forEach(key -> properties.putIfAbsent(key, "1"));
        if ((Integer) given.get(REPLICAS_OF_TOPICS) > 1) {
            warnings.add(REPLICAS_OF_TOPICS + " is " + given.get(REPLICAS_OF_TOPICS)
                    + ", but this node is alone: topics need a replication factor of 1");
        }
        return warnings;
    }
}
