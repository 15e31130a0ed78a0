package io.ottla.controller;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * A node's knowledge of its cluster, from following the metadata log. Only committed records count. Any thread may call
 * it. Only the questions about deleted topics wait for the disk.
 */
public interface Metadata {

    /** The newest committed state of the cluster. It never goes back to an older one. */
    ClusterImage image();

    /**
     * Registers {@code listener}. It gets its first image when the node has caught up with the quorum's leader. After a
     * restart, the first image is at least as new as the last image before the restart.
     *
     * <p>Later, the listener gets each change. When a command of this node gets its reply, the listener already has the
     * command's changes.
     */
    void addListener(ImageListener listener);

    /**
     * The ids of deleted topics, as far as the metadata log still has the record of the deletion. The broker may still
     * have partitions of these topics on disk, if it was killed before it removed them. Reads the whole metadata log,
     * so call it only when the disk has partitions of unknown topics. Empty when the metadata log cannot be read.
     */
    Set<Uuid> deletedTopics();

    /** A leader epoch that each of the {@link #deletedTopics} had, as far as the metadata log tells. Just as slow. */
    Map<Uuid, Integer> epochsOfDeletedTopics();

    /** The quorum's leader, and the log end offset of each voter. */
    QuorumInfo quorum();

    /**
     * The feature levels to report to clients. Includes {@code kraft.version}, but no features of level 0. Clients also
     * get the epoch of these features, which is {@code image().applied().offset()}.
     */
    SortedMap<String, Short> finalizedFeatures();
}
