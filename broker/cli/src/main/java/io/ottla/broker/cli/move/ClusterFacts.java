package io.ottla.broker.cli.move;

import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.VersionRange;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * What a running cluster has told about itself.
 *
 * @param levels the finalised levels, by feature
 */
public record ClusterFacts(SortedMap<String, Short> levels, List<Broker> brokers, List<Topic> topics) {

    /** @param fetchVersions the versions of Fetch, which its release also uses for the metadata log */
    record Broker(int id, VersionRange fetchVersions, Configs configs) {}

    /** @param inSyncReplicas the lowest number among its partitions */
    record Topic(String name, int inSyncReplicas, int minInSyncReplicas, Map<String, String> overrides) {
        private static final BrokerConfigs DEFAULTS = BrokerConfigs.of(Map.of());

        boolean isTiered() {
            return TopicSettings.of(DEFAULTS.topicValues(overrides)).isTiered();
        }
    }

    /**
     * The values of a broker or topic, without secrets: those that are set for it, and those that it takes as defaults.
     *
     * @param set also has the unknown keys, with empty values, since a broker hides theirs
     * @param dynamicKeys a broker's keys that the cluster stores, including secrets
     */
    record Configs(Map<String, String> set, Map<String, String> defaults, Set<String> dynamicKeys) {}
}
