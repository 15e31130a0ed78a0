package io.ottla.controller.image;

/**
 * The cluster's metadata as of one offset in the metadata log. Immutable, so any thread may read it at any time.
 *
 * @param clusterId the cluster's id, from {@code meta.properties}
 * @param applied offset and epoch of the last record that it includes
 * @param nextProducerId the producer id after the last one that a broker has received
 */
public record ClusterImage(
        String clusterId,
        OffsetAndEpoch applied,
        FeaturesImage features,
        NodesImage nodes,
        TopicsImage topics,
        ConfigsImage configs,
        long nextProducerId,
        ClientQuotasImage quotas,
        SecurityImage security,
        Footprint footprint) {

    /** The image before the first record. */
    public static ClusterImage empty(String clusterId) {
        return new ClusterImage(
                clusterId,
                OffsetAndEpoch.NOTHING,
                FeaturesImage.EMPTY,
                NodesImage.EMPTY,
                TopicsImage.EMPTY,
                ConfigsImage.EMPTY,
                0,
                ClientQuotasImage.EMPTY,
                SecurityImage.EMPTY,
                Footprint.NONE);
    }

    /** The level of {@code metadata.version}. It is set by the first record, and missing only before that. */
    public MetadataVersion metadataVersion() {
        return features.metadataVersion()
                .orElseThrow(() -> new IllegalStateException("the metadata log has no metadata.version yet"));
    }

    ClusterImage withApplied(OffsetAndEpoch newApplied) {
        return new ClusterImage(
                clusterId, newApplied, features, nodes, topics, configs, nextProducerId, quotas, security, footprint);
    }

    ClusterImage with(FeaturesImage newFeatures) {
        return new ClusterImage(
                clusterId, applied, newFeatures, nodes, topics, configs, nextProducerId, quotas, security, footprint);
    }

    ClusterImage with(NodesImage newNodes) {
        return new ClusterImage(
                clusterId, applied, features, newNodes, topics, configs, nextProducerId, quotas, security, footprint);
    }

    ClusterImage with(TopicsImage newTopics) {
        return new ClusterImage(
                clusterId, applied, features, nodes, newTopics, configs, nextProducerId, quotas, security, footprint);
    }

    ClusterImage with(ConfigsImage newConfigs) {
        return new ClusterImage(
                clusterId, applied, features, nodes, topics, newConfigs, nextProducerId, quotas, security, footprint);
    }

    ClusterImage withNextProducerId(long newNextProducerId) {
        return new ClusterImage(
                clusterId, applied, features, nodes, topics, configs, newNextProducerId, quotas, security, footprint);
    }

    ClusterImage with(ClientQuotasImage newQuotas) {
        return new ClusterImage(
                clusterId, applied, features, nodes, topics, configs, nextProducerId, newQuotas, security, footprint);
    }

    ClusterImage with(SecurityImage newSecurity) {
        return new ClusterImage(
                clusterId, applied, features, nodes, topics, configs, nextProducerId, quotas, newSecurity, footprint);
    }

    ClusterImage with(Footprint newFootprint) {
        return new ClusterImage(
                clusterId, applied, features, nodes, topics, configs, nextProducerId, quotas, security, newFootprint);
    }
}
