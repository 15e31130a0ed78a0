package io.ottla.controller.decide;

import io.ottla.storage.budget.StateBudget;

/**
 * The settings that the controller's decisions depend on, fixed while it runs.
 *
 * @param nodeId this node
 * @param defaultPartitions the number of partitions of a new topic, if its creator gives none ({@code num.partitions})
 * @param defaultReplicationFactor the number of replicas of each partition, if the creator of the topic gives none
 *     ({@code default.replication.factor})
 */
public record DecisionRules(
        int nodeId,
        int defaultPartitions,
        short defaultReplicationFactor,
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
                defaultPartitions,
                defaultReplicationFactor,
                configs,
                features,
                tokens,
                new MetadataBudget(nodeId, StateBudget.unlimited()));
    }
}
