package io.ottla.broker.data.partition;

import io.ottla.controller.configdef.Fork;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.epoch.EpochEndOffset;

/** Tells where the records of a mirror's source end. Used on the partition's shard, while this broker leads it. */
public final class MirrorOffsets {
    private MirrorOffsets() {}

    /** The offset after the copied records of a topic that is or was a mirror. Never below the log's start. */
    public static long copiedEnd(Partition partition) {
        int lastEpoch = partition
                .settings()
                .mirror()
                .map(mirror -> mirror.source().promotedEpoch() - 1)
                .orElse(0);
        EpochEndOffset end = partition.log().endOffsetForEpoch(lastEpoch);
        return end.isDefined() ? end.endOffset() : partition.log().logEndOffset();
    }

    /**
     * The end of a leader epoch, which a client may know from the source. The log has none of those epochs, and would
     * send the client back to its start. Before the promotion, any offset of the source is still to come. After it, a
     * client that has read records which were never copied goes back to the end of the copied ones. One that has read
     * records which a reversal has cut off goes back to the fork. A log from the bin has its own epochs.
     */
    public static EpochEndOffset endOfEpoch(Partition partition, int epoch) {
        TopicMirror mirror = partition.settings().mirror().orElseThrow();
        if (epoch < 0
                || mirror.source().isBin()
                || (mirror.isReversing() && mirror.source().isOfOwnPast(epoch))
                || epoch >= mirror.source().firstEpoch()) {
            return partition.log().endOffsetForEpoch(epoch);
        }
        long end = mirror.isPromoted() ? copiedEnd(partition) : Long.MAX_VALUE;
        long forkOffset = mirror.forkOf(partition.name().partition())
                .filter(fork -> mirror.source().isOfOwnPast(epoch))
                .map(Fork::offset)
                .orElse(end);
        return new EpochEndOffset(epoch, Math.min(end, forkOffset));
    }
}
