package io.ottla.broker.mirror.transfer;

import io.ottla.controller.decide.RestoreTopic;
import java.util.Map;

/**
 * A topic that another cluster is to get.
 *
 * @param required the keys that the feature sets. They override the others, and are never left out
 */
public record CarriedTopic(
        String name,
        int partitions,
        int replicas,
        CopiedSettings settings,
        Map<String, String> required,
        RestoreTopic.Origin origin) {}
