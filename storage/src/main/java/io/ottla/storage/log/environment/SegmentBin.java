package io.ottla.storage.log.environment;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.retention.Retention;
import java.util.Optional;

/** Decides which deleted records of open logs stay on disk for a while, and deletes them later. Any thread may call it. */
public interface SegmentBin {
    /**
     * The retention by which a log's deletions are judged: the bin gets the records that this retention would keep. Empty
     * if the bin gets no records of this log.
     */
    Optional<Retention> yardstickOf(TopicPartition partition, long nowMs);

    /** Called when a log's folder has {@link BinnedSegment}s that the bin may not know yet. */
    void noteSegments(TopicPartition partition);

    /** Called whenever a log has read the free space, which it does more often as the space runs out. */
    void noteSpace(Disk.Space space);
}
