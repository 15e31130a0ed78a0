package io.ottla.controller.driver;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.List;
import java.util.Optional;

/**
 * Decisions of the active controller that share one sync of the log. The replies are sent when the burst is committed.
 * Immutable.
 *
 * @param endOffset one more than the offset of the last record. The burst is committed when the high watermark reaches
 *     this offset
 * @param image the cluster with these decisions
 * @param delta the changes since the previous burst; empty if no record was written
 * @param commands the commands that wait for their replies
 * @param appendedMs the time of the last append
 * @param work the number of records and visited partitions
 */
record Burst(
        long endOffset,
        ClusterImage image,
        Optional<ImageDelta> delta,
        List<PendingCommand<?>> commands,
        long appendedMs,
        long work) {}
