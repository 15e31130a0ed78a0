package io.ottla.controller.image;

import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The features that the cluster has finalised. An immutable part of {@link ClusterImage}.
 *
 * @param levels the levels by feature name. Features that are not in the map have level 0. The exception is
 *     {@code kraft.version}, whose level is kept by the quorum.
 */
public record FeaturesImage(TreePMap<String, Short> levels) {
    public static final FeaturesImage EMPTY = new FeaturesImage(TreePMap.empty());

    public static final String KRAFT_VERSION = "kraft.version";
    public static final String ELIGIBLE_LEADER_REPLICAS_VERSION = "eligible.leader.replicas.version";
    public static final String SHARE_VERSION = "share.version";
    public static final String STREAMS_VERSION = "streams.version";

    /** The level of {@code metadata.version}; empty only before the first record. */
    public Optional<MetadataVersion> metadataVersion() {
        return Optional.ofNullable(levels.get(MetadataVersion.FEATURE)).map(MetadataVersion::new);
    }

    public short level(String feature) {
        return levels.getOrDefault(feature, (short) 0);
    }

    /** Tells if partitions have eligible leader replicas (KIP-966). */
    public boolean hasEligibleLeaderReplicas() {
        return level(ELIGIBLE_LEADER_REPLICAS_VERSION) > 0;
    }

    /** Tells if clients may use share groups (KIP-932). */
    public boolean hasShareGroups() {
        return level(SHARE_VERSION) >= 1;
    }

    /** Tells if share groups may send records to dead-letter topics (KIP-1191). */
    public boolean hasDeadLetters() {
        return level(SHARE_VERSION) >= 2;
    }

    /** Tells if clients may use streams groups (KIP-1071). */
    public boolean hasStreamsGroups() {
        return level(STREAMS_VERSION) >= 1;
    }

    FeaturesImage with(String feature, short level) {
        return new FeaturesImage(level == 0 ? levels.minus(feature) : levels.plus(feature, level));
    }
}
