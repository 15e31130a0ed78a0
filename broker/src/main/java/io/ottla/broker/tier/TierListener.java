package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import io.ottla.storage.remote.RemoteSegment;
import java.io.IOException;
import java.util.List;

/**
 * Learns of the segments of the partitions that this broker leads. Called on the store's threads, and may block. The
 * segments of a call are of one partition, by base offset, and at least one. A call that fails is repeated later.
 */
public interface TierListener {
    /**
     * The segments are in the bucket, and count as uploaded once this returns. A new leader first names all that it has
     * found.
     */
    default void stored(List<RemoteSegment> segments, int leaderEpoch, Waiting waiting) throws IOException {}

    /** The segments are deleted once this returns. Those of a deleted topic are not named. */
    default void deleting(List<RemoteSegment> segments, int leaderEpoch, Waiting waiting) throws IOException {}
}
