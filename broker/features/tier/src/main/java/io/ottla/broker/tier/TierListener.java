package io.ottla.broker.tier;

import io.ottla.broker.shard.Waiting;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;

/**
 * Learns of the segments of the partitions that this broker leads. Called on the store's threads, and may block. The
 * segments of a call are of one partition, by base offset, and at least one. A call that fails is repeated later.
 */
public interface TierListener {
    /** The id of the listener's own record. When it changes, all segments are named again. Called on shards. */
    default Uuid recordId() {
        return Uuid.ZERO;
    }

    /** These segments, old and new, hold the leader's log from its start on. They count as uploaded once this returns. */
    default void stored(List<RemoteSegment> segments, Waiting waiting) throws IOException {}

    /** The segments are deleted once this returns. Those of a deleted topic are not named. */
    default void deleting(List<RemoteSegment> segments, Waiting waiting) throws IOException {}
}
