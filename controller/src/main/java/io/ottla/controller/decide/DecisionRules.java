package io.ottla.controller.decide;

import io.ottla.storage.budget.StateBudget;
import java.util.OptionalInt;

/**
 * The settings that the controller's decisions depend on, fixed while it runs.
 *
 * @param nodeId this node
 * @param defaultPartitions the number of partitions of a new topic, if its creator gives none ({@code num.partitions})
 * @param defaultReplicationFactor the number of replicas of each partition, if the creator of the topic gives none
 *     ({@code default.replication.factor}); empty to follow the {@link ExpectedBrokers}
 * @param isBroker tells if this node is a broker too
 */
public record DecisionRules(
        int nodeId,
        boolean isBroker,
        int defaultPartitions,
        OptionalInt defaultReplicationFactor,
        ConfigRules configs,
        FeaturePolicy features,
        TokenRules tokens,
        MetadataBudget budget) {

    /** Rules without a limit on the size of the metadata. */
    public DecisionRules(
            int nodeId,
            int defaultPartitions,
            short defaultReplicationFactor,
            ConfigRules configs,
            FeaturePolicy features,
            TokenRules tokens) {
        this(
                nodeId,
                true,
                defaultPartitions,
                OptionalInt.of(defaultReplicationFactor),
                configs,
                features,
                tokens,
                new MetadataBudget(nodeId, StateBudget.unlimited()));
    }
}
